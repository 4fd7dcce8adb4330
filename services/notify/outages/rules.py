"""The one derivation of an outage's phase, as a whole and at an address."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal, NamedTuple

from services.notify.outages import areas

Phase = Literal["none", "planned", "off", "on", "undone"]
FactKind = Literal["planned", "off", "on", "undone", "area"]
"""For an advisory, `off` is its issue and `on` its lifting. `area` changes only the area."""
Source = Literal["order", "incident", "notice"]


class Fact(NamedTuple):
    """The content of an `OutageFact`."""

    at: datetime
    kind: FactKind
    source: Source
    source_id: str
    part: str
    shapes: Sequence[areas.Ring]


@dataclass(frozen=True)
class State:
    """What an outage's facts add up to."""

    phase: Phase = "none"
    since: Fact | None = None
    """The fact that began the phase."""
    shapes: Sequence[areas.Ring] = ()
    ended: tuple[Fact, ...] = ()
    """The endings of parts of the area."""

    @property
    def is_in_force(self) -> bool:
        return self.phase in ("planned", "off")

    def ending_at(self, lat: float, lon: float) -> Fact | None:
        """Return the ending of a part that has this address."""
        return next((each for each in self.ended if areas.covers(each.shapes, lat, lon)), None)

    def phase_at(self, lat: float, lon: float) -> Phase:
        if not areas.covers(self.shapes, lat, lon):
            return "none"
        return "on" if self.ending_at(lat, lon) else self.phase


def replay(facts: Iterable[Fact]) -> State:
    """Apply the facts, which are in the order in which they happened."""
    state = State()
    for fact in facts:
        if fact.part:
            others = tuple(each for each in state.ended if each.part != fact.part)
            state = replace(state, ended=(*state.ended, fact) if fact.kind == "on" else others)
            continue
        if fact.kind != "area" and fact.kind != state.phase:  # noqa: PLR1714 - mypy narrows only this form
            is_continued = state.is_in_force and fact.kind in ("planned", "off")
            state = State(fact.kind, fact, state.shapes, state.ended if is_continued else ())
        state = replace(state, shapes=fact.shapes or state.shapes)
    return state


def phase_of(state: State, order_phase: str) -> str:
    """Return the phase in the words of orders, which also tell why an outage has no time."""
    if state.phase in ("off", "on"):
        return "off" if state.phase == "off" else "restored"
    if order_phase in ("requested", "postponed"):
        return order_phase
    return {"planned": "confirmed", "undone": "cancelled"}.get(state.phase, order_phase)
