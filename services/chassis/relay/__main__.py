"""`python -m services.chassis.relay cases`: run a relay. One per database is active at a time."""

from __future__ import annotations

import os
import signal
import sys
import threading

from services.chassis import health, tracing
from services.chassis.logging import logger, set_up
from services.chassis.relay.relay import Relay
from services.chassis.settings import settings

log = logger(__name__)
WATCHDOG_SECONDS = 5.0


def _exit_when_stalled(relay: Relay, stopping: threading.Event) -> None:
    """End a hung relay, so that the service whose child it is starts a new one."""
    while not stopping.wait(WATCHDOG_SECONDS):
        try:
            relay.ensure_healthy()
        except TimeoutError:
            log.error("relay_stalled")
            os._exit(1)


def main(service: str) -> None:
    """Run the relay until SIGTERM or SIGINT; unconfirmed events stay in the outbox."""
    set_up(f"{service}-relay")
    tracing.start(f"{service}-relay")
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    relay = Relay(service, settings().database_url, settings().amqp_uri, stopping)
    health.serve(settings().metrics_port, {"relay": relay.ensure_healthy}, stopping)
    if settings().run_relay:
        threading.Thread(target=_exit_when_stalled, args=(relay, stopping), daemon=True).start()
    relay.run()
    tracing.stop()


if __name__ == "__main__":
    main(sys.argv[1])
