"""What an outage's facts add up to: its phase, and the area in force."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from typing import Literal, NamedTuple

from services.cases.contract.outages import PhaseKind, begins_phase
from services.notify.outages import areas

Phase = Literal["none", PhaseKind]
FactKind = Literal[PhaseKind, "area"]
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


class Ending(NamedTuple):
    """The ending of a part."""

    fact: Fact
    area: areas.Area
    """The area in force that it was drawn over, as far as the outage has covered it ever since."""


@dataclass(frozen=True)
class State:
    """What an outage's facts add up to."""

    phase: Phase = "none"
    since: Fact | None = None
    """The fact that began the phase."""
    shapes: Sequence[areas.Ring] = ()
    ended: tuple[Ending, ...] = ()
    reviewed_at: datetime | None = None
    """When staff last published a notice for the whole area."""

    @property
    def is_in_force(self) -> bool:
        return self.phase in ("planned", "off")

    @cached_property
    def area(self) -> areas.Area:
        """The area that has the `phase`: the latest shapes without the parts that have ended."""
        area = areas.area_of(self.shapes)
        for each in self.ended:
            area = area.difference(each.area)
        return areas.prepared(area)

    @property
    def rings(self) -> Sequence[areas.Ring]:
        """The polygons of `area`."""
        return areas.rings_of(self.area) if self.ended else self.shapes

    def ending_at(self, lat: float, lon: float) -> Fact | None:
        """Return the ending of a part that has this address."""
        return next((x.fact for x in self.ended if areas.covers(x.area, lat, lon)), None)

    def phase_at(self, lat: float, lon: float) -> Phase:
        if areas.covers(self.area, lat, lon):
            return self.phase
        return "on" if self.ending_at(lat, lon) else "none"

    def with_shapes(self, shapes: Sequence[areas.Ring]) -> State:
        """Return the state in another area. An ending is dropped once its part is left out."""
        ended = self.ended
        if shapes and ended:
            whole = areas.area_of(shapes)
            clipped = (Ending(x.fact, x.area.intersection(whole)) for x in ended)
            ended = tuple(x for x in clipped if x.area.area or not x.fact.shapes)
        return replace(self, shapes=shapes or self.shapes, ended=ended)

    def redrawn(self, shapes: Sequence[areas.Ring]) -> State:
        """Return the state with `shapes` in force. Only the endings that they avoid remain."""
        if not (shapes and self.ended):
            return self.with_shapes(shapes)
        drawn = areas.area_of(shapes)
        undone = {x.fact.part for x in self.ended if areas.rings_of(x.area.intersection(drawn))}
        ended = tuple(x for x in self.ended if x.fact.part not in undone)
        shapes = [*shapes, *(ring for x in ended for ring in areas.rings_of(x.area))]
        old, new = areas.area_of(self.shapes), areas.area_of(shapes)
        is_same = areas.encloses(old, new) and areas.encloses(new, old)
        return replace(self, ended=ended).with_shapes(self.shapes if is_same else shapes)


def replay(facts: Iterable[Fact]) -> State:
    """Apply the facts, which are in the order in which they happened."""
    state = State()
    for fact in facts:
        if fact.part and fact.kind == "on":
            drawn = areas.area_of(fact.shapes)
            ending = Ending(fact, drawn.intersection(state.area) if state.shapes else drawn)
            state = replace(state, ended=(*state.ended, ending)).with_shapes(state.shapes)
        elif fact.part:
            state = replace(state, ended=tuple(x for x in state.ended if x.fact.part != fact.part))
        elif fact.kind != "area" and begins_phase(fact, state.since):
            is_continued = state.is_in_force and fact.kind in ("planned", "off")
            ended = state.ended if is_continued else ()
            state = replace(state, phase=fact.kind, since=fact, ended=ended)
            state = state.with_shapes(fact.shapes)
        else:
            state = state.with_shapes(fact.shapes)
        if fact.source == "notice" and not fact.part:
            state = replace(state, reviewed_at=fact.at)
    return state
