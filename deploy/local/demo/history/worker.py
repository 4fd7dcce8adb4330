"""One service without a broker: runs the jobs that arrive on an inherited socket.

Usage: `python -m deploy.local.demo.history.worker SERVICE FD`, with the service's environment.
"""

from __future__ import annotations

import importlib
import logging
import math
import sys
import warnings
from contextlib import suppress
from multiprocessing.connection import Connection
from typing import Any

from sqlalchemy import event, select, update

from deploy.local.demo.history.jobs import Job, Result, set_clock
from services.chassis import garbage
from services.chassis.db import inbox
from services.chassis.db.tables import Outbox
from services.chassis.db.transaction import begin, engine, plain_connection
from services.chassis.messages import Actor, Envelope
from services.chassis.settings import settings
from services.notify.contract.events.on_call import OnCallChanged

with warnings.catch_warnings():
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    from services.chassis.logging import set_up
    from services.chassis.transport import specs
    from services.chassis.transport.calls import Call
    from services.chassis.transport.loops import sweep_once
    from services.chassis.transport.unit_of_work import UnitOfWork


class Worker:
    """Serves calls as the service does, with token check, idempotency key and transaction."""

    def __init__(self, name: str) -> None:
        self.name = name
        self._service = specs.service_class(importlib.import_module(f"services.{name}.service"))
        self._operations = {spec.name: spec for spec in self._declared(specs.OperationSpec)}
        self._listeners = {
            spec.event.type_name(): spec for spec in self._declared(specs.ListenerSpec)
        }
        self._unit_of_work = UnitOfWork()
        self._unit_of_work.setup()
        self._last_sequence = 0

    def _declared(self, kind: type) -> list[Any]:
        return list(specs.declared(self._service, kind))

    def start(self) -> set[str]:
        """Run the service's start-up tasks and return the event types that it consumes."""
        for spec in self._declared(specs.StartSpec):
            with begin(Actor.system(self.name)) as work:
                spec.run(work)
        return set(self._listeners)

    def call(self, operation: str, body: bytes, token: str, key: str, trace: str) -> str:
        """Return the reply or the refusal as JSON."""
        call = Call(operation, body, "", "", math.inf, trace=trace, token=token, key=key)
        return self._unit_of_work.serve(self._operations[operation], call)

    def consume(self, envelope: Envelope) -> None:
        """Handle an event once. A failure ends the run instead of parking the event."""
        actor = Actor.system(self.name, envelope.utility)
        with begin(actor, trace=envelope.trace, cause=envelope) as work:
            if inbox.arrive(work.session, envelope, work.now) == "new":
                spec = self._listeners[envelope.type]
                spec.run(spec.event.model_validate(envelope.data), work)

    def sweep(self, *names: str) -> None:
        """Run the named periodic tasks, or all of them, until they find no more work."""
        by_name = {spec.name: spec for spec in self._declared(specs.SweepSpec)}
        for name in names or by_name:
            while sweep_once(by_name[name], self.name):
                pass

    def finish(self) -> None:
        """Mark the delivered events as published, so that the outbox relay does not resend them.

        If the run is interrupted before this, the next run delivers them all again, and the
        consumers ignore the duplicates. On-call schedules are left to the relay, because the
        lifeline has not received them.
        """
        delivered = (
            Outbox.published_at.is_(None),
            Outbox.sequence <= self._last_sequence,
            Outbox.type != OnCallChanged.type_name(),
        )
        with begin(Actor.system(self.name)) as work:
            work.session.execute(update(Outbox).where(*delivered).values(published_at=Outbox.at))

    def run(self, job: Job) -> Result:
        """Run one job at its time."""
        set_clock(job.at)
        value = getattr(self, job.method)(*job.arguments)
        self.follow_up()
        return Result(value, self._new_events())

    def follow_up(self) -> None:
        """Do what the service's background loops would do after a job."""

    def _new_events(self) -> list[Envelope]:
        new = select(Outbox).where(
            Outbox.published_at.is_(None), Outbox.sequence > self._last_sequence
        )
        with plain_connection() as connection:
            rows = connection.execute(new.order_by(Outbox.sequence)).mappings().all()
        if rows:
            self._last_sequence = rows[-1]["sequence"]
        return [Envelope.model_validate({**row, "source": self.name}) for row in rows]


def _skip_fsync(connection: Any, _record: Any) -> None:
    """Turn off synchronous commit. If a power failure loses commits, the next run repeats them."""
    with connection, connection.cursor() as cursor:
        cursor.execute("SET synchronous_commit = off")


def serve(kind: type[Worker], name: str, descriptor: int) -> None:
    """Run jobs until the main process closes the socket."""
    if settings().environment != "sandbox":
        sys.exit("Demo data is for the sandbox only.")
    set_up(f"history-{name}")
    logging.getLogger().setLevel(logging.WARNING)
    event.listen(engine(), "connect", _skip_fsync)
    worker = kind(name)
    garbage.freeze_what_is_loaded()
    with Connection(descriptor) as connection, suppress(EOFError, ConnectionError):
        while True:
            connection.send(worker.run(connection.recv()))


if __name__ == "__main__":
    serve(Worker, sys.argv[1], int(sys.argv[2]))
