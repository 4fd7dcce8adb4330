"""Seminar rules: validation, states, slugs and seat allocation."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime
from itertools import count, islice

from services.chassis.messages import Actor, FieldError, InvalidRequest
from services.chassis.norway.calendar import at_local_time
from services.notify.contract.errors import ApprovedFirmsOnly, SlotForOthers
from services.notify.contract.types.seminars import NewSlot, SeminarState

_PLAIN = str.maketrans({"æ": "ae", "ø": "o", "å": "a"})
MAX_SLUG_LENGTH = 60


def state_of(
    *,
    published_at: datetime | None,
    called_off_at: datetime | None,
    closes_at: datetime,
    ends_at: datetime,
    now: datetime,
) -> SeminarState:
    """Derive a seminar's state from its timestamps."""
    if published_at is None:
        return "draft"
    if called_off_at is not None:
        return "called_off"
    if now >= ends_at:
        return "held"
    return "open" if now < closes_at else "closed"


def ensure_bokmal(texts: Mapping[str, Mapping[str, str]]) -> None:
    """Raise InvalidRequest, naming each text that has no bokmål version."""
    missing = [name for name, text in texts.items() if not text.get("nb")]
    if missing:
        raise InvalidRequest(
            errors=[FieldError(field=f"{name}.nb", code="missing") for name in missing]
        )


def ensure_sound(texts: Mapping[str, Mapping[str, str]], slots: Sequence[NewSlot]) -> None:
    """Raise InvalidRequest if bokmål is missing or a slot does not end after it starts."""
    ensure_bokmal(texts)
    wrong = [
        FieldError(field=f"slots.{place}.ends", code="ends_too_early")
        for place, slot in enumerate(slots)
        if slot.ends <= slot.starts
    ]
    if wrong:
        raise InvalidRequest(errors=wrong)


def hours_of(day: date, slot: NewSlot) -> tuple[datetime, datetime]:
    """Return a slot's start and end as instants."""
    return at_local_time(day, slot.starts), at_local_time(day, slot.ends)


def slug_of(title: str, day: date) -> str:
    """Return a slug from title and date, such as `fagdag-om-vannmalere-2027-03-02`."""
    words = re.sub(r"[^a-z0-9]+", "-", title.lower().translate(_PLAIN)).strip("-")
    return f"{words[:MAX_SLUG_LENGTH].strip('-')}-{day.isoformat()}".lstrip("-")


def unused_slug(address: str, taken: Collection[str]) -> str:
    """Return the slug, with a number appended if it is taken."""
    numbered = (f"{address}-{number}" for number in count(2))
    return next(each for each in (address, *islice(numbered, len(taken))) if each not in taken)


def ensure_may_come(actor: Actor, professions: Collection[str]) -> None:
    """Raise ApprovedFirmsOnly, or SlotForOthers if the firm has none of the professions."""
    if not actor.firm_approved:
        raise ApprovedFirmsOnly
    if professions and actor.professions.isdisjoint(professions):
        raise SlotForOthers(professions=sorted(professions))


def moving_up(free: int, waiting: Iterable[int]) -> list[int]:
    """Return the indexes of the waiting groups that get the free seats, first come first served.

    Groups are never split. A group that does not fit is skipped, so that smaller ones can use the
    seats.
    """
    chosen = []
    for place, size in enumerate(waiting):
        if size <= free:
            chosen.append(place)
            free -= size
    return chosen
