"""Events in: handled as they arrive; what cannot be is kept in the table and handled from there.

The table also knows every event that was handled, so that a second delivery has no effect. One that
was delivered before may have ended the process that had it: it is stored first, and tried alone.
"""

from __future__ import annotations

import eventlet
from nameko.extensions import SharedExtension
from pydantic import ValidationError
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from services.chassis import clock
from services.chassis.db import inbox
from services.chassis.db.transaction import begin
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
"""What wakes the loop that handles events from the table."""
LOOK_SECONDS = 60.0
"""How often it looks unwoken: housekeeping sees within seconds what another process has left."""


class EventHandler(SharedExtension):
    """Runs a service's reactions, each event's in one transaction with its entry in the table."""

    def __init__(self) -> None:
        self._reactions: dict[str, ListenerSpec] = {}
        self._gate = Gate()
        super().__init__()

    def setup(self) -> None:
        """One loop for what waits in the table."""
        self._backlog = Loop(BACKLOG, LOOK_SECONDS, self._handle_waiting)

    def start(self) -> None:
        """Handle what an earlier process left, whether or not the broker is there."""
        self.container.spawn_managed_thread(self._backlog.run, identifier=self._backlog.name)

    def stop(self) -> None:
        """Finish the event that is being handled."""
        self._backlog.stop()

    def add(self, spec: ListenerSpec) -> None:
        """A reaction joins before the container starts."""
        self._reactions[spec.event.type_name()] = spec

    def is_from_its_publisher(self, envelope: Envelope) -> bool:
        """No service tells another's events."""
        spec = self._reactions.get(envelope.type)
        return spec is None or spec.event.publisher() == envelope.source

    def take(self, envelope: Envelope, *, redelivered: bool) -> None:
        """Handle it, or store it to be handled; afterwards it may be acknowledged.

        Raises DatabaseAway: nothing was spent, and it is to be tried again as it is.
        """
        EVENTS_RECEIVED.labels(envelope.type).inc()
        if redelivered:
            self._store(envelope)
            return
        try:
            with self._gate.beside_others(), begin(self._self_as_actor()) as work:
                arrival = inbox.arrive(work.session, envelope, work.now)
                if arrival == "new":
                    self._react(envelope, work)
        except Exception as problem:
            if is_database_away(problem):
                raise DatabaseAway from problem
            self._store(envelope, problem)
        else:
            if arrival == "behind":
                self._backlog.wake_up()

    def _react(self, envelope: Envelope, work: Work) -> None:
        work.cause = envelope
        work.trace = envelope.trace
        work.actor = self._self_as_actor(envelope.utility)
        spec = self._reactions.get(envelope.type)
        with traced(envelope.trace, event=envelope.type, event_id=envelope.id):
            if spec is not None:
                spec.run(spec.event.model_validate(envelope.data), work)
        EVENTS_HANDLED.labels(envelope.type, "handled" if spec else "nobody").inc()

    def _store(self, envelope: Envelope, problem: Exception | None = None) -> None:
        """One attempt was made; without a problem it is not known how that ended."""
        parked = False
        try:
            with begin(self._self_as_actor(), trace=envelope.trace) as work:
                inbox.store(work.session, envelope, work.now, attempts=1)
                if problem is not None:
                    parked = _note_failure(work, envelope.id, problem)
        except Exception as failure:
            if is_database_away(failure):
                raise DatabaseAway from failure
            raise
        if problem is None:
            self._backlog.wake_up()
        else:
            self._look_again(envelope.id, 1, problem, parked=parked)

    def _handle_waiting(self) -> int:
        """The next event of the table; one that may end the process is tried alone."""
        with self._gate.beside_others():
            if self._try_next(crashed=False):
                return 1
        with begin(self._self_as_actor()) as work:
            if not inbox.has_crashed(work.session, work.now):
                return 0
        with self._gate.alone():
            return self._try_next(crashed=True)

    def _try_next(self, *, crashed: bool) -> int:
        with begin(self._self_as_actor()) as work:
            claimed = inbox.claim_next(work.session, work.now, crashed=crashed)
        if claimed is None:
            return 0
        event_id, attempts = claimed
        try:
            with begin(self._self_as_actor()) as work:
                row = inbox.held(work.session, event_id)
                if row is not None:
                    self._react(Envelope.model_validate(row.envelope), work)
                    row.handled_at = clock.now()
        except Exception as problem:
            with begin(self._self_as_actor()) as work:
                parked = _note_failure(work, event_id, problem)
            self._look_again(event_id, attempts, problem, parked=parked)
        return 1

    def _look_again(
        self, event_id: str, attempts: int, problem: Exception, *, parked: bool
    ) -> None:
        """When the pause is over; not at all for what is parked."""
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
    """True when it has no attempt left. Its kind is kept; its text may hold personal data."""
    return inbox.note_failure(work.session, event_id, type(problem).__name__, work.now)


class DatabaseAway(Exception):
    """Nothing can be handled or stored now."""


def is_database_away(problem: Exception) -> bool:
    """The server, not the statement, is at fault: no connection, or it is starting or stopping."""
    if isinstance(problem, (PoolTimeout, InterfaceError)):
        return True
    if not isinstance(problem, OperationalError):
        return False
    code = getattr(problem.orig, "pgcode", None) or ""
    return not code or code.startswith(("57P", "08", "53"))
