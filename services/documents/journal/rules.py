"""Rules for shielding a document: who may do it, and when it ends."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime
from itertools import pairwise
from typing import Any

from services.chassis.clock import OSLO
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import end_of_day


def ensure_not_past(ends_on: date | None, now: datetime, field: str) -> None:
    """Raise InvalidRequest for `field` if the end date is before today in Oslo."""
    if ends_on is not None and ends_on < now.astimezone(OSLO).date():
        raise InvalidRequest(errors=[FieldError(field=field, code="date_past")])


def ends_at(ends_on: date | None) -> datetime | None:
    """Return the instant at which a shielding expires: midnight in Oslo after its last day."""
    return None if ends_on is None else end_of_day(ends_on)


def names_file(content: Any, filename: str) -> bool:
    """Return whether any string in the letter data mentions the whole file name.

    `plan.pdf` does not match `situasjonsplan.pdf`.
    """
    if isinstance(content, str):
        around = pairwise(content.split(filename))
        return any(
            not _is_name_character(a[-1:]) and not _is_name_character(b[:1]) for a, b in around
        )
    held = content.values() if isinstance(content, dict) else content
    return isinstance(held, Iterable) and any(names_file(each, filename) for each in held)


def _is_name_character(character: str) -> bool:
    return character.isalnum() or character in {"-", "_"}
