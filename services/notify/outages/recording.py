"""Record a fact about an outage, and bring its incidents, notice and order in step."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime

from services.cases.contract.outages import phase_of
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.outages import store
from services.notify.outages.areas import Ring
from services.notify.outages.model import Outage, OutageFact
from services.notify.outages.rules import FactKind, Source, State

Times = tuple[datetime | None, datetime | None]


@dataclass
class Change:
    """One source's change of an outage."""

    work: Work
    outage: Outage
    source: Source
    source_id: str
    was: str
    applied: Times
    """The outage's phase and times before the change."""

    @property
    def state(self) -> State:
        return store.state_of(self.work.session, self.outage.id)

    def add_fact(
        self,
        kind: FactKind,
        *,
        at: datetime | None = None,
        part: str = "",
        shapes: Sequence[Ring] = (),
    ) -> None:
        fact = OutageFact(
            id=new_id(),
            outage_id=self.outage.id,
            at=at or self.work.now,
            kind=kind,
            source=self.source,
            source_id=self.source_id,
            part=part,
            shapes=list(shapes),
        )
        self.work.session.add(fact)


FOLLOWERS: list[Callable[[Change], None]] = []
"""What reacts to a change, in its transaction. `service.py` registers them."""


@contextmanager
def changing(work: Work, outage: Outage, source: Source, source_id: str) -> Iterator[Change]:
    """Yield a change to record facts in. The caller holds `store.lock`."""
    times = outage.starts_at, outage.ends_at
    change = Change(work, outage, source, source_id, outage.phase, times)
    yield change
    since = change.state.since
    outage.phase = phase_of(since, outage.order_phase)
    if since and source == "incident" and outage.phase == "off" != change.was:
        outage.starts_at = since.at
    for follow in FOLLOWERS:
        follow(change)
