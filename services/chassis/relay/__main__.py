"""`python -m services.chassis.relay cases`: run a relay. One per database is active at a time."""

from __future__ import annotations

import signal
import sys
import threading

from services.chassis import health, tracing
from services.chassis.logging import set_up
from services.chassis.relay.relay import Relay
from services.chassis.settings import settings


def main(service: str) -> None:
    """Run the relay until SIGTERM or SIGINT; unconfirmed events stay in the outbox."""
    set_up(f"{service}-relay")
    tracing.start(f"{service}-relay")
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    relay = Relay(service, settings().database_url, settings().amqp_uri, stopping)
    health.serve(settings().metrics_port, {"relay": relay.ensure_healthy}, stopping)
    relay.run()
    tracing.stop()


if __name__ == "__main__":
    main(sys.argv[1])
