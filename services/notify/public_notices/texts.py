"""The words of public notices, made of a template, a place and a time."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from services.chassis.clock import OSLO
from services.chassis.i18n import LANGUAGES, Language, show_date, show_datetime, show_time
from services.notify.contract.types.public_notices import PublicNoticeKind
from services.notify.delivery.messages.catalogue import word


@dataclass(frozen=True)
class Words:
    """What the template says, in every language."""

    title: dict[str, str]
    lead: dict[str, str]
    advice: dict[str, str]


def write(
    kind: PublicNoticeKind,
    area: str,
    starts_at: datetime | None,
    ends_at: datetime | None,
    *,
    boiling: Sequence[str] = (),
) -> Words:
    """The notice as it is published; only its writer's own words are still to come.

    `boiling` is where water must still be boiled, which its lead then says.
    """
    values = {
        language: {
            "area": area,
            "starts": _when(starts_at, language),
            "period": _period(starts_at, ends_at, language),
            "expected": _expected(ends_at, language),
        }
        for language in LANGUAGES
    }

    def say(part: str) -> dict[str, str]:
        key = f"public_notice.{kind}.{part}"
        return {each: word(key, each, **values[each]).strip() for each in LANGUAGES}

    lead = say("lead")
    if boiling:
        areas = ", ".join(boiling)
        lead = {
            each: f"{lead[each]} {word('public_notice.still_boil', each, areas=areas)}"
            for each in LANGUAGES
        }
    return Words(title=say("title"), lead=lead, advice=say("advice"))


def _when(instant: datetime | None, language: Language) -> str:
    return show_datetime(instant, language, "full") if instant else ""


def _period(starts_at: datetime | None, ends_at: datetime | None, language: Language) -> str:
    """On one day the day is said once."""
    if starts_at is None or ends_at is None:
        return ""
    if starts_at.astimezone(OSLO).date() != ends_at.astimezone(OSLO).date():
        starts, ends = _when(starts_at, language), _when(ends_at, language)
        return word("public_notice.more_days", language, starts=starts, ends=ends)
    return word(
        "public_notice.same_day",
        language,
        day=show_date(starts_at, language, "full"),
        starts=show_time(starts_at, language),
        ends=show_time(ends_at, language),
    )


def _expected(ends_at: datetime | None, language: Language) -> str:
    if ends_at is None:
        return word("public_notice.open", language)
    return word("public_notice.expected", language, ends=_when(ends_at, language))
