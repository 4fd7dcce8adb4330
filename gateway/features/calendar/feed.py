"""The iCalendar feed of a firm or zone.

The identity service resolves the feed's owner and the cases service supplies the entries. The
notify service adds a duty officer's shifts and the seminars at which a firm has seats.
"""

from __future__ import annotations

import hashlib
from datetime import date, datetime, timedelta

from fastapi import Request, Response

from gateway.features.seminars.exports import seats_of
from gateway.platform.formats.icalendar import CalendarEvent, global_uid, write
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.types.calendar import CalendarEntry
from services.chassis import clock
from services.chassis.i18n import Language
from services.chassis.norway.calendar import at_local_time, start_of_day
from services.identity.contract.operations.calendars import CheckCalendarAddress
from services.identity.contract.types.calendars import NewCalendarAddress
from services.notify.contract.operations.roster import ListOwnShifts
from services.notify.contract.operations.sign_ups import ListOwnSeminars
from services.notify.contract.types.on_call import Watch

PATH = "/api/v1/calendar.ics"
BEHIND, AHEAD = timedelta(days=14), timedelta(days=100)
"""The date range of the feed. Calendar clients drop the events outside it."""
CACHING = "private, max-age=900"
CANCELLED_STATUSES = ("rejected", "cancelled")


def feed_url(request: Request, caller: Caller, made: NewCalendarAddress) -> str:
    """Return the feed URL to paste into a calendar client."""
    home = gateway_of(request).portals.url_of(caller.portal, caller.utility)
    return f"{home}{PATH}?key={made.secret}"


async def read_feed(request: Request, caller: Caller, key: str) -> Response:
    """Return the feed, or 304 if it is unchanged. Raises CalendarAddressNotFound.

    Invalid keys count towards the rate limit for wrong secrets.
    """
    wrong = gateway_of(request).rates.wrong_secrets
    wrong.ensure_room(caller.address)
    try:
        reader = await caller.call(CheckCalendarAddress(secret=key, portal=caller.portal))
    except RemoteRefusal:
        wrong.count(caller.address)
        raise
    first, last = clock.today() - BEHIND, clock.today() + AHEAD
    query = GetCalendar(from_=first, to=last, zone=reader.zone)
    found = await caller.services.call(query, token=reader.token, trace=caller.trace)
    home = gateway_of(request).portals.url_of(caller.portal, reader.actor.utility)
    language = reader.actor.language
    events = [_event(entry, home, language) for entry in found.items]
    takes_turns = reader.actor.has("duty_officer", "administrator")
    if takes_turns:
        own = ListOwnShifts(after=start_of_day(first), before=start_of_day(last))
        shifts = await caller.services.call(own, token=reader.token, trace=caller.trace)
        events += [_shift(each, home, language) for each in shifts.items if each.ends_at]
    if reader.actor.firm_id:
        seats = ListOwnSeminars(after=first, before=last)
        own_seats = await caller.services.call(seats, token=reader.token, trace=caller.trace)
        for seminar in own_seats.items:
            events += seats_of(seminar, home, language)
    contents = "calendar.of_duty" if takes_turns else "calendar.of_zone"
    name = reader.actor.firm_name or texts().text(contents, language)
    return _answer(request, write(f"{name} {reader.zone}".strip(), events))


def _answer(request: Request, body: bytes) -> Response:
    etag = f'"{hashlib.sha256(body).hexdigest()[:32]}"'
    headers = {"ETag": etag, "Cache-Control": CACHING}
    if etag in request.headers.get("if-none-match", ""):
        return Response(status_code=304, headers=headers)
    headers["Content-Disposition"] = 'inline; filename="kalender.ics"'
    return Response(body, headers=headers, media_type="text/calendar")


def _event(entry: CalendarEntry, home: str, language: Language) -> CalendarEvent:
    """Convert a calendar entry to a feed event.

    People's names and affected water customers are omitted, because calendar clients share data.
    """
    say = texts().bound(language)
    title = entry.title.get(language) or entry.title["nb"]
    summary = title if entry.kind == "order" else f"{say(f'calendar.kind.{entry.kind}')}: {title}"
    gone = entry.status in CANCELLED_STATUSES
    if entry.status and (gone or entry.status == "sent"):
        summary = f"{say(f'orders.status.{entry.status}')}: {title}"
    return CalendarEvent(
        uid=f"{entry.kind}-{entry.entry_id}",
        summary=summary,
        place=entry.place,
        words=entry.case.number or "",
        url=f"{home}{_path_of(entry)}",
        at=_time(entry),
        status="CANCELLED" if gone else "TENTATIVE" if entry.status == "sent" else "CONFIRMED",
        revision=entry.revision,
        changed_at=entry.changed_at,
    )


def _path_of(entry: CalendarEntry) -> str:
    if entry.kind == "order":
        return f"/bestillinger/{entry.entry_id}"
    case = f"/saker/{entry.case.case_id}"
    return f"{case}/plikter/{entry.entry_id}" if entry.kind == "duty" else case


def _shift(watch: Watch, home: str, language: Language) -> CalendarEvent:
    """Convert a shift to a feed event. Shifts have no revision, so the UID includes the times."""
    starts, ends = watch.starts_at, watch.ends_at or watch.starts_at
    name = f"shift-{watch.line}-{starts.timestamp():.0f}-{ends.timestamp():.0f}"
    return CalendarEvent(
        uid=global_uid(name, home),
        summary=texts().text(f"on_call.line.{watch.line}", language),
        place="",
        words="",
        url=f"{home}/vaktplan",
        at=(starts, ends),
        status="CONFIRMED",
        revision=0,
        changed_at=watch.starts_at,
    )


def _time(entry: CalendarEntry) -> date | tuple[datetime, datetime]:
    if entry.hours is None:
        return entry.day
    hours = entry.hours
    return at_local_time(entry.day, hours.from_), at_local_time(entry.day, hours.to)
