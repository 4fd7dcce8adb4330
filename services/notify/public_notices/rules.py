"""Rules per kind of public notice: required times, allowed predecessors and two-person release."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.types.public_notices import OutageKind, PublicNoticeKind
from services.notify.outages.rules import FactKind

FINAL_NOTICE_SHOWN = timedelta(days=1)
"""How long a notice that announces the end of a disruption stays on the front page."""
FURTHEST = timedelta(days=366)
"""How far ahead a notice's times may be. A later time is rejected as a mistyped year."""
PLANNED: frozenset[PublicNoticeKind] = frozenset({"planned_closure", "changed_time"})
URGENT: frozenset[PublicNoticeKind] = frozenset({"acute_closure", "boil_water", "flood"})
"""The kinds that are sent first, and also at night."""
_CLOSURES: frozenset[PublicNoticeKind] = frozenset({*PLANNED, "acute_closure"})


@dataclass(frozen=True)
class Rule:
    """The rules for one kind of notice. A kind with no `follows` announces a new disruption."""

    follows: frozenset[PublicNoticeKind] = frozenset()
    start: Literal["given", "now", "none"] = "none"
    """Whether a start time is required (`given`), defaults to `now`, or is not used (`none`)."""
    end: Literal["given", "if_known", "none"] = "none"
    ends_matter: bool = False
    two_persons: bool = False
    outage: OutageKind = "closure"
    fact: FactKind = "off"
    """What publishing it records about its outage."""


RULES: Mapping[PublicNoticeKind, Rule] = {
    "planned_closure": Rule(start="given", end="given", fact="planned"),
    "acute_closure": Rule(start="now", end="if_known"),
    "changed_time": Rule(follows=_CLOSURES, start="given", end="given", fact="planned"),
    "closure_cancelled": Rule(follows=PLANNED, ends_matter=True, fact="undone"),
    "water_back": Rule(follows=_CLOSURES, ends_matter=True, fact="on"),
    "boil_water": Rule(start="now", two_persons=True, outage="advisory"),
    "boil_water_lifted": Rule(
        follows=frozenset({"boil_water"}),
        ends_matter=True,
        two_persons=True,
        outage="advisory",
        fact="on",
    ),
    "flood": Rule(start="now", end="given", outage="flood"),
}


def follow_ups(kind: PublicNoticeKind) -> list[PublicNoticeKind]:
    return [each for each, rule in RULES.items() if kind in rule.follows]


def fits(kind: PublicNoticeKind, before: PublicNoticeKind | None, *, correction: bool) -> bool:
    """Return whether a notice of `kind` may follow the latest one about a disruption.

    `before` describes that latest notice, and is None for a new disruption.
    """
    if correction:
        return kind == before
    return before in RULES[kind].follows if before else not RULES[kind].follows


def times(
    kind: PublicNoticeKind,
    starts_at: datetime | None,
    ends_at: datetime | None,
    now: datetime,
    *,
    is_open: bool = False,
) -> tuple[datetime | None, datetime | None]:
    """Validate and return the start and end times that apply to this kind.

    A closure that `is_open` needs no end. Raises InvalidRequest.
    """
    rule = RULES[kind]
    start = None if rule.start == "none" else starts_at
    if rule.start == "now":
        start = start or now
    end = None if rule.end == "none" else ends_at
    if rule.start == "given" and start is None:
        raise _wrong("starts_at", "missing")
    if rule.end == "given" and end is None and not (is_open and kind in _CLOSURES):
        raise _wrong("ends_at", "missing")
    if end and end <= (max(start, now) if start else now):
        raise _wrong("ends_at", "ends_too_early")
    for field, at in (("starts_at", start), ("ends_at", end)):
        if at and at > now + FURTHEST:
            raise _wrong(field, "over_a_year_ahead")
    return start, end


def shown_until(
    kind: PublicNoticeKind, ends_at: datetime | None, published_at: datetime
) -> datetime | None:
    """Return when a notice expires from the front page, or None if it stays until superseded."""
    return published_at + FINAL_NOTICE_SHOWN if RULES[kind].ends_matter else ends_at


def _wrong(field: str, code: str) -> InvalidRequest:
    return InvalidRequest(errors=[FieldError(field=field, code=code)])
