"""A firm's start page, its case list and its calendar."""

from __future__ import annotations

import re
from datetime import date, timedelta
from html import unescape

import pytest
from httpx import AsyncClient

from gateway.features.cases.contractor.start_page import Job, jobs_of
from gateway.ui.releases import releases
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.firm_requests import ListFirmRequests
from services.cases.contract.operations.overview import GetOverview
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.calendar import Calendar
from services.cases.contract.types.case import CasePage
from services.cases.contract.types.firm_requests import FirmRequests, FirmRequestView
from services.cases.contract.types.overview import Overview
from services.cases.contract.types.pages import StartPageContent
from services.chassis import clock
from services.chassis.norway import end_of_day
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS
from tests.unit.gateway.features.calendar.test_calendar_feed import entry as calendar_entry
from tests.unit.gateway.features.cases.test_case_file import AT, row
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
SATURDAY = date(2026, 9, 12)


@pytest.fixture(autouse=True)
def _signed_in(bus: Bus, monkeypatch: pytest.MonkeyPatch) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListCases, CasePage(items=[]))
    monkeypatch.setattr(clock, "today", lambda: SATURDAY)


async def opened(client: AsyncClient, address: str) -> str:
    page = await client.get(address, headers=by_cookie("kari"))
    assert page.status_code == 200
    return page.text


async def test_each_count_opens_the_list_with_its_filter(client: AsyncClient, bus: Bus) -> None:
    counts = {"ours": 0, "theirs": 0, "drafts": 0, "to_do": 2, "unread": 4, "shared": 3, "next": []}
    bus.answer(
        GetOverview, Overview.model_validate({**counts, "tasks": {"question": 2, "work": 0}})
    )
    tiles = re.findall(
        r'href="(/saker\?[^"]+)"[^>]*>[^<]*\((\d+)\)', await opened(client, "/saker")
    )
    requested = {}
    for address, count in tiles:
        bus.asked.clear()
        await opened(client, unescape(address))
        request = bus.of(ListCases)[0].request
        requested[count] = (request.task, request.shared, request.news)
    assert requested == {
        "2": (["question", "work"], False, False),
        "3": (["question", "work"], True, False),
        "4": ([], False, True),
    }


async def test_todays_orders_are_shown_unless_cancelled(client: AsyncClient, bus: Bus) -> None:
    entry = {"kind": "order", "title": WORDS, "firm": row("x").firm, "zone": "", "date": SATURDAY}
    entry |= {"case": {"case_id": "c", "number": "1"}, "place": "", "revision": 1, "changed_at": AT}
    items = [{**entry, "entry_id": status, "status": status} for status in ("planned", "cancelled")]
    bus.answer(GetCalendar, Calendar.model_validate({"items": items}))
    assert re.findall(r'href="/bestillinger/(\w+)"', await opened(client, "/saker")) == ["planned"]


def test_each_case_is_listed_once_and_the_most_urgent_first() -> None:
    def case(name, **own):
        return row(name).model_copy(update={"case_id": name, **own})

    visit = {"kind": "order", "title": WORDS, "firm": row("x").firm, "zone": "", "date": SATURDAY}
    visit |= {"entry_id": "o", "place": "", "revision": 1, "changed_at": AT, "status": "planned"}
    later = case("later", tasks=["deficiency"], due_at=end_of_day(date(2026, 10, 1)))
    late = case("late", tasks=["deficiency"], due_at=end_of_day(SATURDAY))
    content = StartPageContent(
        overview=Overview(ours=0, theirs=0, drafts=0, unread=0, next=[late, later]),
        today=[
            visit | {"case": {"case_id": "started", "number": "2"}, "status": "done"},
            visit | {"case": {"case_id": "visit", "number": "1"}},
        ],
        started=[case("visit"), case("started")],
        latest=[case("old"), later, case("news", news=True)],
        usual_types={"items": []},
    )
    ids = [job.case.case_id for job in jobs_of(content)]
    assert ids == ["visit", "late", "later", "started", "news"]


async def test_a_row_leads_with_the_job_and_escapes_it(client: AsyncClient, bus: Bus) -> None:
    job = {"place": "Storgata 1", "customer": "<b>Kari", "own_reference": "4471", "fitter": "Mons"}
    matched = [{"label": WORDS, "value": "68123456"}]
    bus.answer(ListCases, CasePage(items=[row("x", matched_answers=matched, **job)]))
    page = await opened(client, "/saker?q=3456")
    assert ">Storgata 1, &lt;b&gt;Kari, 4471</a>" in page
    assert "Fagansvarlig: Mons" in page
    assert 'Melding: <span class="strong">68123456' in page


@pytest.mark.parametrize(
    ("query", "first", "last", "empty_days"),
    [
        ("", SATURDAY, date(2026, 10, 9), 0),
        (f"?uke={SATURDAY}", date(2026, 9, 7), date(2026, 9, 13), 5),
    ],
)
async def test_the_calendar_opens_on_today_unless_a_week_is_chosen(
    client: AsyncClient, bus: Bus, *, query: str, first: date, last: date, empty_days: int
) -> None:
    bus.answer(GetCalendar, Calendar(items=[]))
    shown = re.findall(r'<h3><time datetime="([\d-]+)"', await opened(client, f"/kalender{query}"))
    [requested] = bus.of(GetCalendar)
    assert (requested.request.from_, requested.request.to) == (first, last)
    assert len(shown) == empty_days
    assert all(day >= first.isoformat() for day in shown)


async def test_only_requests_that_wait_for_the_firm_are_counted(
    client: AsyncClient, bus: Bus
) -> None:
    request = {
        **dict.fromkeys(("deadline", "until", "settled_at")),
        **dict.fromkeys(("number", "place", "reason", "answer", "case_id"), "x"),
        "kind": "takeover",
        "firm": {"firm_id": "sluk", "name": "Sluk AS", "orgnr": "312124718"},
        "asked_by": {"person_id": "stig", "name": "Stig"},
        "asked_at": AT,
        "expires_at": AT,
    }
    items = [{**request, "firm_request_id": each, "state": each} for each in ("waiting", "refused")]
    bus.answer(ListFirmRequests, FirmRequests.model_validate({"items": items}))
    page = await opened(client, "/saker")
    assert "Forespørsler (1)" in page
    update = await client.get("/saker", headers={**by_cookie("kari"), "HX-Request": "true"})
    assert "Forespørsler (1)" in update.text


@pytest.mark.parametrize(("days", "is_announced"), [(29, True), (30, False)])
async def test_a_release_is_announced_for_30_days(client, monkeypatch, days, is_announced):
    newest = releases()[0]
    monkeypatch.setattr(clock, "today", lambda: newest.day + timedelta(days=days))
    assert ("Nytt siden sist" in await opened(client, "/nytt")) == is_announced


async def test_the_calendar_links_to_the_adjacent_weeks(client, bus):
    bus.answer(GetCalendar, Calendar(items=[]))
    weeks = re.findall(r"uke=([\d-]+)", await opened(client, "/kalender?uke=2026-09-09"))
    assert {"2026-08-31", "2026-09-14"} <= set(weeks)


@pytest.mark.parametrize(
    ("tasks", "visits", "href"),
    [(["work"], 1, "/bestillinger/o1"), (["deficiency"], 1, "/saker/c1"), (None, 2, "/saker/c1")],
)
def test_a_row_opens_its_only_visit_unless_the_case_has_a_task(tasks, visits, href):
    case = tasks and row("x").model_copy(update={"case_id": "c1", "tasks": tasks})
    assert Job(case, [calendar_entry()] * visits).href == href


def test_only_a_task_that_is_due_by_tonight_precedes_todays_obligations():
    days = {"tomorrow": date(2026, 9, 13), "tonight": SATURDAY}
    tasks = [
        row(x).model_copy(update={"case_id": x, "due_at": end_of_day(day)})
        for x, day in days.items()
    ]
    overview = Overview(ours=0, theirs=0, drafts=0, unread=0, next=tasks)
    content = StartPageContent(
        overview=overview, today=[calendar_entry(kind="duty")], usual_types={"items": []}
    )
    assert [job.href for job in jobs_of(content)] == [
        "/saker/tonight",
        "/saker/c1/plikter/o1",
        "/saker/tomorrow",
    ]


async def test_a_firms_own_takeover_request_is_not_counted_as_one_to_answer(client, bus):
    requests = [
        FirmRequestView.model_construct(
            kind="takeover", state="waiting", case_id=each, applicant=None
        )
        for each in ("c1", None)
    ]
    bus.answer(ListFirmRequests, FirmRequests(items=requests))
    assert re.findall(
        r'href="/foresporsler"[^>]*>[^<]*\((\d)\)', await opened(client, "/saker")
    ) == ["1"]
