"""The iCalendar feed: access and contents."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.platform.formats.icalendar import CalendarEvent, write
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.types.calendar import Calendar, CalendarEntry
from services.cases.contract.types.orders import Hours
from services.cases.contract.types.parties import CaseLink, FirmRef
from services.chassis import clock
from services.identity.contract.operations.calendars import CheckCalendarAddress
from services.identity.contract.types.calendars import CalendarReader
from services.notify.contract.operations.roster import ListOwnShifts
from services.notify.contract.operations.sign_ups import ListOwnSeminars
from services.notify.contract.types.on_call import Watch, Watches
from services.notify.contract.types.seminars import OwnSeminars, OwnSignUp
from tests.support.ical import read_calendar
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.seminars.test_seminars import SEMINAR
from tests.unit.gateway.people import KARI

pytestmark = pytest.mark.anyio
AT = datetime(2026, 3, 2, 8, 0, tzinfo=UTC)
PATH = "/api/v1/calendar.ics?key=hemmelig"


def entry(**changes: Any) -> CalendarEntry:
    """Build a shut-off entry on the first day of summer time."""
    facts: dict[str, Any] = {
        "kind": "order",
        "entry_id": "o1",
        "title": {"nb": "Vannstenging", "en": "Shut-off"},
        "case": CaseLink(case_id="c1", number="VA-2026-000001"),
        "firm": FirmRef(firm_id="muffe", name="Muffe Rør AS", orgnr="311153056"),
        "place": "Storgata 1, 5003 Bergen",
        "zone": "sentrum",
        "day": date(2026, 3, 30),
        "hours": Hours(from_=time(8), to=time(10)),
        "status": "accepted",
        "revision": 2,
        "changed_at": AT,
    }
    return CalendarEntry(**{**facts, **changes})


@pytest.fixture
def feed(bus: Bus) -> Bus:
    """Stub a calendar with one order for Kari."""
    bus.answer(CheckCalendarAddress, CalendarReader(token="karis", actor=KARI, zone=""))
    bus.answer(GetCalendar, Calendar(items=[entry()]))
    bus.answer(ListOwnSeminars, OwnSeminars(items=[]))
    return bus


async def test_feed_contains_orders_and_deadlines(client: AsyncClient, feed: Bus) -> None:
    answer_by = entry(
        kind="answer", entry_id="c1", hours=None, status=None, title={"nb": "Melding"}
    )
    gone = entry(entry_id="o2", status="cancelled")
    feed.answer(GetCalendar, Calendar(items=[entry(), answer_by, gone]))
    answer = await client.get(PATH)
    assert (answer.status_code, answer.headers["content-type"]) == (
        200,
        "text/calendar; charset=utf-8",
    )
    read = read_calendar(answer.content)
    order, deadline, cancelled = read["events"]
    assert read["name"] == KARI.firm_name
    assert (order["uid"], order["sequence"], order["status"]) == ("order-o1", "2", "CONFIRMED")
    assert (order["starts"], order["ends"]) == ("2026-03-30T06:00:00Z", "2026-03-30T08:00:00Z")
    assert (order["summary"], order["location"]) == ("Vannstenging", "Storgata 1, 5003 Bergen")
    assert order["url"] == "http://localhost:8000/bestillinger/o1"
    assert (deadline["starts"], deadline["ends"]) == ("2026-03-30", "2026-03-31")
    assert deadline["summary"] == "Siste dag å svare: Melding"
    assert (cancelled["status"], cancelled["summary"]) == ("CANCELLED", "Avbestilt: Vannstenging")
    assert [
        requested.token for requested in feed.asked if isinstance(requested.request, GetCalendar)
    ] == ["karis"]


async def test_feed_covers_two_weeks_back_and_100_days_ahead(
    client: AsyncClient, feed: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "now", lambda: AT)
    await client.get(PATH)
    [requested] = feed.of(GetCalendar)
    assert (requested.request.from_, requested.request.to) == (date(2026, 2, 16), date(2026, 6, 10))


async def test_unchanged_feed_returns_304(client: AsyncClient, feed: Bus) -> None:
    first = await client.get(PATH)
    known = {"If-None-Match": first.headers["etag"]}
    again = await client.get(PATH, headers=known)
    assert (again.status_code, again.content) == (304, b"")
    assert again.headers["cache-control"] == "private, max-age=900"
    feed.answer(GetCalendar, Calendar(items=[entry(revision=3)]))
    assert (await client.get(PATH, headers=known)).status_code == 200


async def test_revoked_url_returns_404_and_guesses_are_rate_limited(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(CheckCalendarAddress, RemoteRefusal("CalendarAddressNotFound", "not_found"))
    answers = [await client.get(f"{PATH}{guess}") for guess in range(40)]
    assert (answers[0].status_code, answers[0].json()["code"]) == (404, "CalendarAddressNotFound")
    assert answers[-1].status_code == 429
    assert len(bus.of(CheckCalendarAddress)) < 40, "further guesses are not tried"
    assert (
        len([requested for requested in bus.asked if isinstance(requested.request, GetCalendar)])
        == 0
    )


def test_long_lines_are_folded_at_character_boundaries() -> None:
    text = "Grøft, kum; og \\ rør\npå " + "åæø" * 60
    event = CalendarEvent("u1", text, "", "", "http://x", date(2026, 1, 1), "CONFIRMED", 1, AT)
    written = write("Rør", [event])
    assert max(len(line) for line in written.split(b"\r\n")) <= 75
    assert read_calendar(written)["events"][0]["summary"] == text


def test_empty_calendar_is_valid() -> None:
    assert read_calendar(write("Tom", [])) == {"name": "Tom", "zones": 1, "events": []}


async def test_duty_officers_feed_includes_their_shifts(client: AsyncClient, feed: Bus) -> None:
    officer = KARI.model_copy(update={"roles": frozenset({"duty_officer"}), "firm_name": ""})
    feed.answer(CheckCalendarAddress, CalendarReader(token="karis", actor=officer, zone=""))
    shift = Watch(line="second", starts_at=AT, ends_at=AT + timedelta(days=7), person=None)
    feed.answer(ListOwnShifts, Watches(items=[shift]))
    calendar = read_calendar((await client.get(PATH)).content)
    assert calendar["name"] == "Vakter og bestillinger"
    *_, read = calendar["events"]
    assert (read["summary"], read["starts"], read["ends"]) == (
        "Bakvakt",
        "2026-03-02T08:00:00Z",
        "2026-03-09T08:00:00Z",
    )


async def test_firms_feed_includes_seminars_with_confirmed_seats(
    client: AsyncClient, feed: Bus
) -> None:
    seats, waits = (
        OwnSignUp(slot=slot, headcount=2, names=[], needs="", questions="", waits_as=place)
        for slot, place in ((2, None), (1, 1))
    )
    seminar = SEMINAR.model_copy(update={"own": [seats, waits], "state": "open"})
    feed.answer(ListOwnSeminars, OwnSeminars(items=[seminar]))
    _, event = read_calendar((await client.get(PATH)).content)["events"]
    assert (event["uid"], event["summary"], event["status"]) == (
        "seminar-fagdag-2@localhost",
        "Fagdag",
        "CONFIRMED",
    )
