"""Exports a seminar as iCalendar and its sign-ups as CSV."""

from __future__ import annotations

from collections.abc import Iterable

from gateway.platform.formats.icalendar import CalendarEvent, global_uid, write
from gateway.platform.formats.phones import national_phone
from gateway.platform.formats.spreadsheet import BOM, lines
from gateway.platform.texts import texts
from services.chassis.i18n import Language
from services.notify.contract.types.seminars import SeminarView, SignUpRow, SlotView

COLUMNS = (
    *("slot", "firm", "orgnr", "headcount", "waits_as", "came", "names"),
    *("needs", "questions", "contact", "email", "phone"),
)


def calendar_of(seminar: SeminarView, home: str, language: Language, slot: int | None) -> bytes:
    """Return one or all of a seminar's slots as iCalendar. `home` is the portal's base URL."""
    events = [
        _event(seminar, each, home, language)
        for each in seminar.slots
        if slot in (None, each.number)
    ]
    return write(_title(seminar, language), events)


def seats_of(seminar: SeminarView, home: str, language: Language) -> list[CalendarEvent]:
    """Return calendar events for the slots in which the caller's firm has confirmed seats."""
    seated = {each.slot for each in seminar.own if each.waits_as is None}
    return [
        _event(seminar, each, home, language) for each in seminar.slots if each.number in seated
    ]


def _title(seminar: SeminarView, language: Language) -> str:
    return seminar.title.get(language) or seminar.title["nb"]


def _event(seminar: SeminarView, slot: SlotView, home: str, language: Language) -> CalendarEvent:
    """Convert a slot to a calendar event whose UID survives rescheduling and cancellation."""
    return CalendarEvent(
        uid=global_uid(f"seminar-{seminar.slug}-{slot.number}", home),
        summary=_title(seminar, language),
        place=", ".join(filter(None, (seminar.venue.name, seminar.venue.address))),
        words="\n".join(f"{item.at:%H:%M} {item.title}" for item in slot.programme),
        url=f"{home}/fagdager/{seminar.slug}",
        at=(slot.starts_at, slot.ends_at),
        status="CANCELLED" if seminar.state == "called_off" else "CONFIRMED",
        revision=seminar.revision,
        changed_at=seminar.changed_at,
    )


def sign_up_file(rows: Iterable[SignUpRow], language: Language) -> bytes:
    """Return a seminar's sign-ups as CSV, one row per sign-up."""
    say = texts().bound(language)
    heading = [say(f"sign_ups.column.{column}") for column in COLUMNS]
    return (BOM + lines([heading, *([_cell(row, of) for of in COLUMNS] for row in rows)])).encode()


def _cell(row: SignUpRow, column: str) -> str:
    value = getattr(row, column)
    if column == "phone":
        return national_phone(value)
    if isinstance(value, list):
        return ", ".join(value)
    return "" if value is None else str(value)
