"""Generate a public notice's text from its template, area and times."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from services.chassis.clock import OSLO
from services.chassis.i18n import LANGUAGES, Language, show_date, show_datetime, show_time
from services.notify.contract.types.public_notices import PublicNoticeKind
from services.notify.delivery.messages.catalogue import word


@dataclass(frozen=True)
class Words:
    """A notice's generated title, lead and advice, in every language."""

    title: dict[str, str]
    lead: dict[str, str]
    advice: dict[str, str]


def write(
    kind: PublicNoticeKind,
    area: str,
    starts_at: datetime | None,
    ends_at: datetime | None,
    *,
    planned_start: datetime | None = None,
    postponed: bool = False,
) -> Words:
    """Generate a notice's text, excluding the author's own note.

    The lead also names the `planned_start` that is cancelled or moved. `postponed` words a
    cancellation as one that a new time will follow.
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
        key = f"public_notice.{'closure_postponed' if postponed else kind}.{part}"
        return {each: word(key, each, **values[each]).strip() for each in LANGUAGES}

    lead = say("lead")
    key = {"closure_cancelled": "concerns", "changed_time": "moved_from"}.get(kind)
    for each in LANGUAGES if key and planned_start not in (None, starts_at) else ():
        lead[each] += " " + word(f"public_notice.{key}", each, starts=_when(planned_start, each))
    return Words(title=say("title"), lead=lead, advice=say("advice"))


def with_retraction(lead: dict[str, str]) -> dict[str, str]:
    """Begin a lead by saying that the water was not shut off, as the previous notice claimed."""
    return {each: f"{word('public_notice.retracted', each)} {lead[each]}" for each in LANGUAGES}


def _when(instant: datetime | None, language: Language) -> str:
    return show_datetime(instant, language, "full") if instant else ""


def _period(starts_at: datetime | None, ends_at: datetime | None, language: Language) -> str:
    """Format a period, giving the date only once if it starts and ends on the same day."""
    if starts_at is None:
        return ""
    if ends_at is None:
        return word("public_notice.open_ended", language, starts=_when(starts_at, language))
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
