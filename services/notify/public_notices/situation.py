"""A notice beside its outage's state, and the other outages and advisories that are in force."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.i18n import LANGUAGES
from services.chassis.norway import end_of_day
from services.notify.delivery.messages.catalogue import word
from services.notify.outages import areas
from services.notify.outages import store as outages
from services.notify.outages.rules import State, replay
from services.notify.public_notices import store
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES


@dataclass(frozen=True)
class Announced:
    """An outage with its current notice or draft. The notice's name and area lack what ended."""

    notice: PublicNotice
    state: State

    @cached_property
    def area(self) -> areas.Area:
        """Where the notice applies."""
        notice, state = self.notice, self.state
        if not (RULES[notice.kind].ends_matter and notice.shapes):
            return state.area
        drawn = areas.area_of(notice.shapes)
        return drawn.intersection(state.area) if state.shapes else drawn

    @property
    def has_ended_parts(self) -> bool:
        return bool(self.state.ended) and not RULES[self.notice.kind].ends_matter

    @property
    def shapes(self) -> Sequence[areas.Ring]:
        is_clipped = self.has_ended_parts or self.notice.is_partial
        return areas.rings_of(self.area) if is_clipped else self.notice.shapes

    @property
    def name(self) -> str:
        ended = self.state.ended if self.has_ended_parts else ()
        return areas.name_without(self.notice.area, (each.fact.part for each in ended))

    @property
    def title(self) -> dict[str, str]:
        whole, name = self.notice.area, self.name
        return {x: name.join(title.rsplit(whole, 1)) for x, title in self.notice.title.items()}


class Board:
    """A utility's notices in effect, read once for any number of situations."""

    def __init__(self, work: Work, utility: str) -> None:
        self.work, self.utility = work, utility

    @cached_property
    def holding(self) -> dict[str, Announced]:
        """By the notice's id."""
        notices = store.holding(self.work.session, self.utility, self.work.now)
        facts = outages.facts_of(self.work.session, [x.outage_id or "" for x in notices])
        return {x.notice_id: Announced(x, replay(facts[x.outage_id or ""])) for x in notices}

    def is_contradicted(self, notice: PublicNotice) -> bool:
        """Return whether the notice is an ending whose whole area has since been warned again."""
        rule, at = RULES[notice.kind], notice.published_at
        if not (rule.ends_matter and notice.shapes and at):
            return False
        same = (x for x in self.in_force if RULES[x.notice.kind].outage == rule.outage)
        later = (x for x in same if (x.notice.published_at or at) > at)
        warned = areas.area_of([ring for each in later for ring in each.state.rings])
        return areas.encloses(warned, areas.area_of(notice.shapes))

    @cached_property
    def in_force(self) -> list[Announced]:
        """The announced outages that are off, or are planned for this hour."""
        found = self.holding.values()
        return [x for x in found if x.state.phase == "off" or _is_due(x, self.work.now)]


def _is_due(each: Announced, at: datetime) -> bool:
    start = each.notice.starts_at
    if each.state.phase != "planned" or start is None:
        return False
    return start <= at < (each.notice.ends_at or end_of_day(start.astimezone(OSLO).date()))


class Situation:
    """What a notice's own text cannot say, because it may change after the publication."""

    def __init__(self, work: Work, notice: PublicNotice, board: Board | None = None) -> None:
        self.work, self.notice, self._board = work, notice, board

    @cached_property
    def own(self) -> Announced:
        """The notice with its outage's state. A draft has the area that publishing would give."""
        notice = self.notice
        if self._board and notice.notice_id in self._board.holding:
            return self._board.holding[notice.notice_id]
        state = outages.state_of(self.work.session, notice.outage_id)
        if notice.published_at is None and not RULES[notice.kind].ends_matter:
            state = replace(state, ended=()) if notice.extent == "whole" else state
            state = state.redrawn(notice.shapes)
        return Announced(notice, state)

    @property
    def state(self) -> State:
        return self.own.state

    @cached_property
    def others(self) -> list[Announced]:
        found = (self._board or Board(self.work, self.notice.utility)).in_force
        return [each for each in found if each.notice.outage_id != self.notice.outage_id]

    @property
    def lead(self) -> dict[str, str]:
        """The lead for the whole area, with the parts that have ended and what else applies."""
        ended = self.state.ended if self.own.has_ended_parts else ()
        lead = _added(dict(self.notice.lead), "ended_in", (each.fact.part for each in ended))
        return with_others(self.notice, lead, self.overlapping)

    @property
    def others_named(self) -> list[Announced]:
        """The other outages, if the notice could be read as saying that all is well."""
        kind = self.notice.kind
        is_relief = RULES[kind].ends_matter or (
            kind == "changed_time" and self.state.phase != "off"
        )
        return self.others if is_relief else []

    @cached_property
    def overlapping(self) -> list[Announced]:
        """Those of `others_named` that may have an address in common with the notice."""
        return [each for each in self.others_named if self._may_overlap(each)]

    @cached_property
    def _drawn(self) -> areas.Area:
        return areas.area_of(self.notice.shapes or self.state.shapes)

    def _may_overlap(self, other: Announced) -> bool:
        if other.state.shapes and not self._drawn.is_empty:
            return bool(other.state.area.intersects(self._drawn))
        return (
            RULES[other.notice.kind].outage == "advisory" or other.notice.area == self.notice.area
        )


def with_others(
    notice: PublicNotice, lead: dict[str, str], others: Iterable[Announced]
) -> dict[str, str]:
    """Add where the water is still off, and where it must still be boiled."""
    found = [(RULES[each.notice.kind].outage, each.name) for each in others]
    if RULES[notice.kind].outage == "closure":
        lead = _added(lead, "still_off", (area for kind, area in found if kind == "closure"))
    return _added(lead, "still_boil", (area for kind, area in found if kind == "advisory"))


def _added(lead: dict[str, str], key: str, names: Iterable[str]) -> dict[str, str]:
    if not (listed := ", ".join(dict.fromkeys(names))):
        return lead
    return {x: f"{lead[x]} {word(f'public_notice.{key}', x, areas=listed)}" for x in LANGUAGES}
