"""iCalendar (RFC 5545) writer. All times are in UTC.

The time zone definition is included only because a calendar needs at least one component, even when
it has no events.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Literal
from urllib.parse import urlsplit

from services.chassis.text import clean_text

MAX_LINE_OCTETS = 75
"""Maximum length of an iCalendar line, in bytes."""
OSLO = """\
BEGIN:VTIMEZONE
TZID:Europe/Oslo
BEGIN:DAYLIGHT
TZNAME:CEST
TZOFFSETFROM:+0100
TZOFFSETTO:+0200
DTSTART:19960331T020000
RRULE:FREQ=YEARLY;BYMONTH=3;BYDAY=-1SU
END:DAYLIGHT
BEGIN:STANDARD
TZNAME:CET
TZOFFSETFROM:+0200
TZOFFSETTO:+0100
DTSTART:19961027T030000
RRULE:FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU
END:STANDARD
END:VTIMEZONE""".splitlines()


@dataclass(frozen=True)
class CalendarEvent:
    """A calendar event: either a time span or a whole day."""

    uid: str
    summary: str
    place: str
    words: str
    url: str
    at: date | tuple[datetime, datetime]
    status: Literal["TENTATIVE", "CONFIRMED", "CANCELLED"]
    revision: int
    changed_at: datetime


def global_uid(name: str, home: str) -> str:
    """Return a globally unique event UID, `name@host of home` (RFC 5545, 3.8.4.7)."""
    return f"{name}@{urlsplit(home).hostname}"


def write(name: str, events: Iterable[CalendarEvent]) -> bytes:
    """Serialise the events as an iCalendar file. The output is deterministic."""
    lines = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Entreprenorportalen//Calendar//NO",
        "CALSCALE:GREGORIAN",
        "METHOD:PUBLISH",
        f"X-WR-CALNAME:{_text(name)}",
        "X-WR-TIMEZONE:Europe/Oslo",
        "REFRESH-INTERVAL;VALUE=DURATION:PT1H",
        "X-PUBLISHED-TTL:PT1H",
        *OSLO,
        *(line for event in events for line in _event(event)),
        "END:VCALENDAR",
    ]
    return b"".join(_folded(line) for line in lines)


def _event(event: CalendarEvent) -> Iterator[str]:
    yield "BEGIN:VEVENT"
    yield f"UID:{event.uid}"
    yield f"DTSTAMP:{_instant(event.changed_at)}"
    yield f"LAST-MODIFIED:{_instant(event.changed_at)}"
    yield f"SEQUENCE:{event.revision}"
    if isinstance(event.at, tuple):
        begins, ends = event.at
        yield f"DTSTART:{_instant(begins)}"
        # DTEND must be after DTSTART (RFC 5545, 3.8.2.2), which can fail when summer time skips an
        # hour.
        if ends.astimezone(UTC) > begins.astimezone(UTC):
            yield f"DTEND:{_instant(ends)}"
    else:
        yield f"DTSTART;VALUE=DATE:{event.at:%Y%m%d}"
        yield "TRANSP:TRANSPARENT"
    yield f"STATUS:{event.status}"
    yield f"SUMMARY:{_text(event.summary)}"
    if event.place:
        yield f"LOCATION:{_text(event.place)}"
    yield f"DESCRIPTION:{_text(event.words)}"
    yield f"URL:{event.url}"
    yield "END:VEVENT"


def _instant(at: datetime) -> str:
    return f"{at.astimezone(UTC):%Y%m%dT%H%M%SZ}"


def _text(value: str) -> str:
    """Escape a TEXT value and remove forbidden control characters (RFC 5545, 3.3.11)."""
    value = clean_text(value)
    for mark in ("\\", ";", ","):
        value = value.replace(mark, f"\\{mark}")
    return "\\n".join(value.splitlines())


def _folded(line: str) -> bytes:
    """Fold a line at 75 octets without splitting a UTF-8 character (RFC 5545, 3.1)."""
    pieces, piece = [], b""
    for letter in line:
        octets = letter.encode()
        if len(piece) + len(octets) > MAX_LINE_OCTETS:
            pieces.append(piece)
            piece = b" "
        piece += octets
    return b"\r\n".join([*pieces, piece]) + b"\r\n"
