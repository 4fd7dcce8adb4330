"""Event handling: immediately on arrival if possible, otherwise from the inbox table.

The table also records handled events, so duplicates have no effect. A redelivered event may have
crashed the previous process, so it is stored first and then handled in isolation.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack

import eventlet
from nameko.extensions import SharedExtension
from pydantic import ValidationError
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from services.chassis import clock, tracing
from services.chassis.db import inbox
from services.chassis.db.transaction import begin, plain_connection
from services.chassis.db.work import Work
from services.chassis.logging import logger, traced
from services.chassis.messages import Actor, Envelope
from services.chassis.metrics import EVENTS_HANDLED, EVENTS_RECEIVED
from services.chassis.settings import settings
from services.chassis.transport.gate import Gate
from services.chassis.transport.loops import Loop
from services.chassis.transport.specs import ListenerSpec

log = logger(__name__)
BACKLOG = "inbox"
"""Name of the loop that handles events from the inbox table, for use with `wake`."""
POLL_SECONDS = 60.0
"""Fallback inbox poll interval.

The housekeeping task detects events left by other processes within seconds.
"""


class EventHandler(SharedExtension):
    """Runs a service's event handlers, each in one transaction with the event's inbox row."""

    def __init__(self) -> None:
        self._reactions: dict[str, ListenerSpec] = {}
        self._gate = Gate()
        super().__init__()

    def setup(self) -> None:
        """Create the loop that handles events waiting in the inbox table."""
        self._backlog = Loop(BACKLOG, POLL_SECONDS, self._handle_waiting)

    def start(self) -> None:
        """Start the inbox loop, which works even while the broker is down."""
        self.container.spawn_managed_thread(self._backlog.run, identifier=self._backlog.name)

    def stop(self) -> None:
        """Stop the inbox loop after its current event."""
        self._backlog.stop()

    def add(self, spec: ListenerSpec) -> None:
        """Register an event handler; call this before the container starts."""
        self._reactions[spec.event.type_name()] = spec

    def is_from_its_publisher(self, envelope: Envelope) -> bool:
        """Return False if the event's source is not the service that defines its type."""
        spec = self._reactions.get(envelope.type)
        return spec is None or spec.event.publisher() == envelope.source

    def take(self, envelope: Envelope, *, redelivered: bool) -> None:
        """Handle an event or store it for retry; on return, it may be acknowledged.

        Raises DatabaseUnavailable without using up an attempt; the caller should retry.
        """
        EVENTS_RECEIVED.labels(envelope.type).inc()
        if redelivered:
            self._store(envelope)
            return
        try:
            with self._gate.shared(), ExitStack() as spans, begin(self._self_as_actor()) as work:
                arrival = inbox.arrive(work.session, envelope, work.now)
                if arrival == "new":
                    spans.enter_context(tracing.event_process(envelope, 1))  # ends after commit
                    self._react(envelope, work)
        except Exception as problem:
            if is_database_unavailable(problem):
                raise DatabaseUnavailable from problem
            self._store(envelope, problem)
        else:
            if arrival == "behind":
                self._backlog.wake_up()

    def take_all(self, envelopes: Sequence[Envelope]) -> bool:
        """Handle events in one transaction. Return False, with nothing changed, if any one fails.

        A batch takes locks in an order that no single event does. It therefore gives up on a lock
        before the database would end another transaction as a deadlock.
        """
        try:
            with self._gate.shared(), begin(self._self_as_actor()) as work:
                work.session.execute(text("SET LOCAL lock_timeout = '300ms'"))
                for envelope in envelopes:
                    arrival = inbox.arrive(work.session, envelope, work.now)
                    if arrival == "behind":
                        work.after_commit.append(self._backlog.wake_up)
                    elif arrival == "new":
                        with tracing.event_process(envelope, 1):
                            self._react(envelope, work)
                        work.flush()
                        work.session.expunge_all()
                        work.now = clock.now()
        except Exception as problem:
            log.info("batch_failed", events=len(envelopes), problem=type(problem).__name__)
            return False
        for envelope in envelopes:
            EVENTS_RECEIVED.labels(envelope.type).inc()
        return True

    def _react(self, envelope: Envelope, work: Work) -> None:
        work.cause = envelope
        work.trace = envelope.trace
        work.actor = self._self_as_actor(envelope.utility)
        spec = self._reactions.get(envelope.type) if self.is_from_its_publisher(envelope) else None
        with traced(envelope.trace, event=envelope.type, event_id=envelope.id):
            if spec is not None:
                spec.run(spec.event.model_validate(envelope.data), work)
        EVENTS_HANDLED.labels(envelope.type, "handled" if spec else "nobody").inc()

    def _store(self, envelope: Envelope, problem: Exception | None = None) -> None:
        """Store an event in the inbox with one attempt used.

        The attempt is recorded as failed with `problem`, or counts as a process crash if there is
        none.
        """
        parked = False
        try:
            with begin(self._self_as_actor(), trace=envelope.trace) as work:
                inbox.store(work.session, envelope, work.now, attempts=1)
                if problem is not None:
                    parked = _note_failure(work, envelope.id, problem)
        except Exception as failure:
            if is_database_unavailable(failure):
                raise DatabaseUnavailable from failure
            raise
        if problem is None:
            self._backlog.wake_up()
        else:
            self._schedule_retry(envelope.id, 1, problem, parked=parked)

    def _handle_waiting(self) -> int:
        """Handle the next due inbox event, in isolation if its last attempt crashed the process."""
        with self._gate.shared():
            if self._try_next(crashed=False):
                return 1
        with begin(self._self_as_actor()) as work:
            if not inbox.has_crashed(work.session, work.now):
                return 0
        with self._gate.exclusive():
            return self._try_next(crashed=True)

    def _try_next(self, *, crashed: bool) -> int:
        with begin(self._self_as_actor()) as work:
            claimed = inbox.claim_next(work.session, work.now, crashed=crashed)
        if claimed is None:
            return 0
        event_id, attempts = claimed
        try:
            with ExitStack() as spans, begin(self._self_as_actor()) as work:
                row = inbox.lock_unhandled(work.session, event_id)
                if row is not None:
                    envelope = Envelope.model_validate(row.envelope)
                    spans.enter_context(tracing.event_process(envelope, attempts))
                    self._react(envelope, work)
                    row.handled_at = clock.now()
        except Exception as problem:
            with begin(self._self_as_actor()) as work:
                parked = _note_failure(work, event_id, problem)
            self._schedule_retry(event_id, attempts, problem, parked=parked)
        return 1

    def _schedule_retry(
        self, event_id: str, attempts: int, problem: Exception, *, parked: bool
    ) -> None:
        """Log a failed attempt and, unless the event is parked, schedule its retry."""
        if not parked:
            eventlet.spawn_after(inbox.pause_after(attempts), self._backlog.wake_up)
        EVENTS_HANDLED.labels("any", "parked" if parked else "failed").inc()
        log.warning(
            "event_parked" if parked else "event_failed",
            event_id=event_id,
            attempts=attempts,
            problem=type(problem).__name__,
            exc_info=None if isinstance(problem, (DBAPIError, ValidationError)) else problem,
        )

    def _self_as_actor(self, utility: str = "") -> Actor:
        return Actor.system(settings().service, utility)


def _note_failure(work: Work, event_id: str, problem: Exception) -> bool:
    """Record only the exception's type (its text may be personal); return True if parked."""
    return inbox.note_failure(work.session, event_id, type(problem).__name__, work.now)


class DatabaseUnavailable(Exception):
    """The database is unavailable, so events can be neither handled nor stored."""


def is_database_up() -> bool:
    try:
        with plain_connection() as connection:
            connection.execute(text("SELECT 1"))
    except DBAPIError, PoolTimeout:
        return False
    return True


def is_database_unavailable(problem: Exception) -> bool:
    """Return whether an exception is a database outage rather than a failed statement."""
    if isinstance(problem, (PoolTimeout, InterfaceError)):
        return True
    if not isinstance(problem, OperationalError):
        return False
    code = getattr(problem.orig, "pgcode", None) or ""
    return not code or code.startswith(("57P", "08", "53"))
