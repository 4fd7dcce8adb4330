"""`python -m services.notify.lifeline`: run the lifeline until SIGTERM or SIGINT."""

from __future__ import annotations

import signal
import threading

from services.chassis import health, tracing
from services.chassis.logging import logger, set_up
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.providers.telephone import open_telephone
from services.notify.lifeline.fallback import Fallback
from services.notify.lifeline.fallback_server import serve_fallback
from services.notify.lifeline.listener import Listener, LiveListener
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.ringing import Dialler
from services.notify.lifeline.settings import LifelineSettings
from services.notify.lifeline.spool import Spool
from services.notify.lifeline.watch import Watch
from services.notify.settings import twilio_settings

log = logger(__name__)
RING_TIMEOUT_SECONDS = 4.0
"""The timeout per provider request, so that a hung provider barely delays the next attempt."""


def main() -> None:
    """Run the spool watcher in this thread, and the listeners and fallback writer in their own."""
    set_up("lifeline")
    tracing.start("lifeline")
    settings = LifelineSettings()
    messages()
    spool = Spool(settings.spool_dir)
    on_call = OnCallList(settings.lifeline_dir, settings.lifeline_phones)
    telephone = open_telephone(timeout=RING_TIMEOUT_SECONDS)
    replicas = Replicas(settings.lifeline_dir)
    watch = Watch(spool, Dialler(spool, on_call, telephone, replicas), settings.lifeline_dir)
    listener = Listener(settings.amqp_uri, spool, on_call)
    live_listener = LiveListener(settings.amqp_uri, spool, on_call, replicas)
    twilio = twilio_settings()
    secret = twilio.twilio_auth_token.get_secret_value()
    documents = settings.lifeline_dir / "fallback"
    fallback = Fallback(documents, on_call, secret, twilio.twilio_from)
    if settings.fallback_port:
        serve_fallback(settings.metrics_host, settings.fallback_port, documents)
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    health.serve(
        settings.metrics_port,
        {
            "spool": spool.ensure_readable,
            "watch": watch.ensure_awake,
            **({"on_call": on_call.ensure_known} if settings.telephony == "sms_and_calls" else {}),
        },
    )
    parts: list[Listener | LiveListener | Fallback] = [listener, live_listener]
    if secret:
        parts.append(fallback)
    threads = [
        threading.Thread(target=part.run, args=(stopping,), name=type(part).__name__)
        for part in parts
    ]
    for thread in threads:
        thread.start()
    log.info("lifeline_ready")
    watch.run(stopping)
    for thread in threads:
        thread.join(timeout=5)
    tracing.stop()
    log.info("lifeline_stopped")


if __name__ == "__main__":
    main()
