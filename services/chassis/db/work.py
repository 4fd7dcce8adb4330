"""The unit of work an operation is given: session, actor, time, and what it tells."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, TypeVar

from sqlalchemy.orm import DeclarativeBase, Session

from services.chassis.db.audit import Entry
from services.chassis.db.pending import Pending
from services.chassis.ids import new_id
from services.chassis.messages import Actor, Envelope, Event
from services.chassis.metrics import EVENTS_EMITTED

E = TypeVar("E", bound=Event)


@dataclass
class Work:
    """One transaction on behalf of one actor; opened and closed by the chassis alone."""

    session: Session
    actor: Actor
    now: datetime
    trace: str
    cause: Envelope | None = None
    """The event a reaction is handling."""
    pending: Pending = field(default_factory=Pending)
    after_commit: list[Callable[[], None]] = field(default_factory=list)
    """Wakes idle loops (deliveries); never carries an effect that must happen."""

    def emit(self, event: Event, *, utility: str | None = None, by: Actor | None = None) -> None:
        """Tell it with this transaction: to the trail and, unless audit-only, to other services.

        `by` is who did it, when that is not the caller (the system, following a person's move).
        """
        actor = by or self.actor
        belongs_to = actor.utility if utility is None else utility
        data = event.model_dump(mode="json")
        # Computed fields repeat other fields under their deprecated names.
        unaudited = {*event.unaudited, *type(event).model_computed_fields}
        chain = f"{event.aggregate_kind}:{event.aggregate}"
        self.record(
            event.type_name(),
            chain=chain,
            utility=belongs_to,
            facts={name: value for name, value in data.items() if name not in unaudited},
            by=actor,
        )
        if not event.audit_only:
            self.pending.events.append(
                {
                    "id": new_id(),
                    "type": event.type_name(),
                    "utility": belongs_to,
                    "aggregate": event.aggregate,
                    "at": self.now.isoformat(),
                    "actor": actor.as_it_was(),
                    "trace": self.trace,
                    "data": data,
                }
            )
            EVENTS_EMITTED.labels(event.type_name()).inc()

    def record(
        self,
        tag: str,
        *,
        chain: str,
        facts: dict[str, Any],
        utility: str | None = None,
        by: Actor | None = None,
    ) -> None:
        """An entry of the audit trail that is not an event."""
        belongs_to = self.actor.utility if utility is None else utility
        self.pending.entries.append(
            Entry(chain, tag, self.now, belongs_to, by or self.actor, self.trace, facts)
        )

    def append(self, row: DeclarativeBase) -> None:
        """Add a row of a history, which nothing reads or changes before the commit."""
        self.pending.rows.append(row)

    @contextmanager
    def savepoint(self, *, undo: bool = False) -> Iterator[None]:
        """What is done inside stands or falls by itself, with what it tells.

        A failure takes it back and goes on its way; `undo` takes it back at the end (a dry run).
        """
        before = self.pending.length
        nested = self.session.begin_nested()
        try:
            yield
            self.session.flush()
        except BaseException:
            nested.rollback()
            self.pending.shorten(before)
            raise
        if undo:
            nested.rollback()
            self.pending.shorten(before)
        else:
            nested.commit()

    def rehearse(self, act: Callable[[], object], event: type[E]) -> E:
        """Do it, take it back, and give the event it would have told; raises what it raises."""
        with self.savepoint(undo=True):
            act()
            told = [each for each in self.pending.events if each["type"] == event.type_name()]
        return event.model_validate(told[-1]["data"])

    def commit(self) -> None:
        """Everything, or an exception; called by `transaction.begin` alone."""
        self.session.flush()
        self.pending.write(self.session)
        self.session.commit()
