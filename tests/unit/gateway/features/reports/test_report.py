"""The report as a page, as JSON and as CSV, and the catalogue's handling time."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from datetime import date
from html import unescape

import pytest
from httpx import AsyncClient

from gateway.features.reports.charts import chart_of
from gateway.features.reports.export import as_csv, section_as_csv
from gateway.features.reports.report import HandlingTimesReport
from gateway.features.reports.sections import CHAPTERS
from gateway.features.reports.tables import Row
from gateway.platform.formats.spreadsheet import BOM
from gateway.platform.rpc import ServiceUnavailable
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.deficiencies import GetDeficiencyStatistics
from services.cases.contract.operations.reports import GetCaseReport
from services.cases.contract.types.catalogue import Catalogue
from services.cases.contract.types.deficiencies import DeficiencyStatistics
from services.cases.contract.types.reports import CaseReport, TypicalHandlingTime
from services.cases.reports.rules import Tally
from services.chassis import clock
from services.notify.contract.operations.incident_summary import SummariseIncidents
from services.notify.contract.types.incident_summary import IncidentSummary
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
API = "/api/v1/operator/reports/handling-times"
STAFF = by_cookie("sigrid")
SECTIONS = {section.name: section for sections in CHAPTERS.values() for section in sections}
MARKUP = "=1+1 <b>Nord</b>"
NAME = {"nb": "Anboring", "nn": "Anboring", "en": "Tapping"}
FIGURES = dict(
    Tally(
        received=4,
        within_deadline=2,
        after_deadline=1,
        total_days=Counter([1, 10, 30]),
        utility_days=Counter([1, 10, 20]),
    ).figures()
)
WAITING = {"cases": 5, "with_utility": 4, "with_firm": 1, "overdue": 3, "oldest_days": 95}
ORDERS = {"placed": 3, "urgent": 0, "carried_out": 1, "called_off": 1, "open": 1, "wasted_trips": 0}


def period(since: date, until: date, backlog: int, approval_days: float) -> dict[str, object]:
    stages = [
        {"stage": stage, "cases": 0, "mean_days": 0.0}
        for stage in ("untaken", "handling", "firm", "opinion")
    ]
    stages.append(
        {"stage": "approval", "cases": 2 * bool(approval_days), "mean_days": approval_days}
    )
    counts = {"received": 4, "answered": 3, "after_deadline": 1, "backlog": backlog}
    days = {"mean_days": approval_days, "median_days": 10, "p90_days": 30}
    return {"since": since, "until": until, "stages": stages, **counts, **days}


PERIODS = [
    period(date(2025, 12, 1), date(2026, 1, 31), backlog=41, approval_days=6.5),
    period(date(2024, 12, 1), date(2025, 1, 31), backlog=17, approval_days=2.5),
]
REPORT = CaseReport.model_validate(
    {
        "since": date(2025, 12, 1),
        "until": date(2026, 1, 31),
        "training": False,
        "total": FIGURES,
        "periods": PERIODS,
        "by_month": [
            {"month": date(2025, 12, 1), **dict(Tally().figures())},
            {"month": date(2026, 1, 1), **FIGURES},
        ],
        "by_type": [{"type": "RORM", "type_title": NAME, **FIGURES}],
        "backlog": {
            "on": date(2026, 2, 3),
            "total": WAITING,
            "by_age": [{"from_days": 91, "to_days": None, **WAITING}],
            "by_zone": [{"id": "nord", "name": MARKUP, **WAITING}],
            "by_person": [{"id": "", "name": "", **WAITING}],
        },
        "orders": [{"kind": "tapping", "label": NAME, "median_days_to_work": 4, **ORDERS}],
    }
)
TAKEN = {"incidents": 7, "median_minutes_to_taken": 2, "p90_minutes_to_taken": 9}
TAKEN["median_minutes_without_water"] = 187
INCIDENTS = IncidentSummary.model_validate(
    {
        "total": TAKEN,
        "by_month": [{"month": date(2026, 1, 1), **TAKEN}],
        "by_severity": [{"severity": 1, **TAKEN}],
    }
)


@pytest.fixture(autouse=True)
def _services(bus: Bus) -> None:
    bus.open_session("sigrid", SIGRID, "operator")
    bus.answer(GetCaseReport, REPORT)
    bus.answer(SummariseIncidents, INCIDENTS)
    item = {"type": "FORH", "type_title": NAME, "step": "", "code": "fee", "reason": "illegible"}
    counted = DeficiencyStatistics.model_validate(
        {"since": REPORT.since, "until": REPORT.until, "training": False}
        | {"cases_received": 4, "cases_asked": 2, "items": [item | {"items": 3, "cases": 2}]}
    )
    bus.answer(GetCaseType, ServiceUnavailable("cases"))
    bus.answer(GetDeficiencyStatistics, counted)


async def test_api_adds_the_incidents_of_the_same_period(
    staff_client: AsyncClient, bus: Bus
) -> None:
    body = (await staff_client.get(API, headers=STAFF)).json()
    assert (body["total"]["median_days"], body["incidents"]["total"]["incidents"]) == (10, 7)
    [requested] = bus.of(SummariseIncidents)
    assert (requested.request.since, requested.request.until) == (REPORT.since, REPORT.until)


@pytest.mark.parametrize("language", ["nb", "nn", "en"])
async def test_all_chapters_are_shown_in_each_language(
    staff_client: AsyncClient, bus: Bus, language: str
) -> None:
    bus.open_session("sigrid", SIGRID.model_copy(update={"language": language}), "operator")
    page = await staff_client.get("/rapporter?vis=alt", headers=STAFF)
    assert f'<html lang="{language}"' in page.text
    assert re.findall(r'<h3 id="(\w+)"', page.text) == list(SECTIONS)
    assert "report.figure." not in page.text
    assert "&lt;b&gt;Nord" in page.text
    assert MARKUP not in page.text


@pytest.mark.parametrize(
    ("filters", "text"),
    [
        ("figure=approval&since=2025-12-01&until=2026-01-31", "6,5 dager (i 2 av 3 saker)"),
        ("figure=approval&since=2024-12-01&until=2025-01-31", "2,5 dager (i 2 av 3 saker)"),
        ("figure=backlog&since=2025-12-01&until=2026-01-31", "41"),
        ("figure=backlog&since=2024-12-01&until=2025-01-31", "17"),
        ("figure=received&since=2026-01-01&until=2026-01-31", "4"),
        ("figure=answered&since=2025-12-01&until=2026-01-31&type=RORM", "3"),
        ("figure=backlog&until=2026-02-03&zone=nord", "5"),
        ("figure=backlog&until=2026-02-03&assignee=none", "5"),
    ],
)
async def test_figure_links_to_its_cases(
    staff_client: AsyncClient, filters: str, text: str
) -> None:
    page = unescape((await staff_client.get("/rapporter?vis=alt", headers=STAFF)).text)
    [link] = re.findall(rf'<a href="/\?vis=alle&{filters}">(.*?)</a>', page, re.DOTALL)
    assert re.sub("<.*?>", "", link).split() == text.split()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("/statistikk", "vis=mangler"),
        ("/statistikk?since=2026-01-01&until=x", "since=2026-01-01&until=x&vis=mangler"),
        ("/vaktstatistikk?until=2026-01-31", "until=2026-01-31&vis=hendelser"),
    ],
)
async def test_earlier_address_redirects_to_its_chapter(
    staff_client: AsyncClient, bus: Bus, old: str, new: str
) -> None:
    officer = SIGRID.model_copy(update={"roles": frozenset({"duty_officer"})})
    bus.open_session("sigrid", officer, "operator")
    answer = await staff_client.get(old, headers=STAFF)
    assert answer.headers["location"] == f"/rapporter?{new}#detaljer"


@pytest.mark.parametrize(("role", "has_log"), [("approver", False), ("duty_officer", True)])
async def test_time_without_water_is_shown_also_without_access_to_the_log(
    staff_client: AsyncClient, bus: Bus, role: str, has_log: bool
) -> None:
    bus.open_session("sigrid", SIGRID.model_copy(update={"roles": frozenset({role})}), "operator")
    page = (await staff_client.get("/rapporter?vis=hendelser", headers=STAFF)).text
    assert re.search(r"<td>\s*187\s*</td>", page)
    assert ("incident-log.csv" in page) == has_log
    assert not bus.of(GetDeficiencyStatistics)


async def test_deficiencies_are_counted_for_the_pages_period(
    staff_client: AsyncClient, bus: Bus
) -> None:
    page = (await staff_client.get("/rapporter?vis=mangler", headers=STAFF)).text
    assert all(text in page for text in ("i 2 av 4 saker", "Hele saken", "Gebyr", "Uleselig"))
    [requested] = bus.of(GetDeficiencyStatistics)
    assert (requested.request.since, requested.request.until) == (REPORT.since, REPORT.until)


async def test_csv_has_a_row_for_each_group(staff_client: AsyncClient) -> None:
    answer = await staff_client.get(f"{API}.csv", headers=STAFF)
    assert "rapport-2025-12-01-2026-01-31.csv" in answer.headers["content-disposition"]
    read = csv.DictReader(io.StringIO(answer.text.removeprefix(BOM)), delimiter=";")
    rows = {(row["Tabell"], row["Rad"]): row for row in read}
    january = rows["Saker per måned", "2026-01"]
    assert (january["Innen fristen (%)"], january["Hos foretaket, snitt (dager)"]) == (
        "66,67",
        "3,33",
    )
    assert rows["Saker per måned", "2025-12"]["Median (dager)"] == ""
    zone = rows["Restanse per sone", f"'{MARKUP}"]
    assert (zone["Over fristen"], zone["Til og med"]) == ("3", "2026-02-03")
    assert rows["Restanse etter alder", "Over 90 dager"]["Eldste (dager)"] == "95"
    assert rows["Bestillinger", "Anboring"]["Bestilt"] == "3"
    assert rows["Hendelser per måned", "2025-12"]["Hendelser"] == "0"
    approval = rows["Tid per fase", "Venter på godkjenning"]  # the year before comes last
    assert (approval["Til og med"], approval["Tid i fasen, snitt (dager)"]) == ("2025-01-31", "2,5")


async def test_each_table_links_to_a_csv_of_its_own(staff_client: AsyncClient, bus: Bus) -> None:
    page = (await staff_client.get("/rapporter", headers=STAFF)).text
    assert "until=2026-01-31&amp;table=months" in page
    answer = await staff_client.get(f"{API}.csv?table=deadlines", headers=STAFF)
    header, december, january = csv.reader(answer.text.splitlines(), delimiter=";")
    assert (len(header), december[0], january[-1]) == (4, "2025-12", "66,67")
    bus.answer(SummariseIncidents, ServiceUnavailable("notify"))
    for table, status in (("severity", 503), ("nonsense", 422)):
        answer = await staff_client.get(f"{API}.csv?table={table}", headers=STAFF)
        assert answer.status_code == status


async def test_report_works_while_notify_is_unavailable(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.answer(SummariseIncidents, ServiceUnavailable("notify"))
    assert (await staff_client.get(API, headers=STAFF)).json()["incidents"] is None
    for path in ("/rapporter?vis=alt", f"{API}.csv"):
        answer = await staff_client.get(path, headers=STAFF)
        assert answer.status_code == 200
        assert "Tallene for hendelser er ikke tilgjengelige" in answer.text
        assert "Anboring" in answer.text


async def test_invalid_date_is_explained(staff_client: AsyncClient) -> None:
    page = await staff_client.get("/rapporter?since=2026-02-31", headers=STAFF)
    assert page.status_code == 422
    assert 'aria-invalid="true"' in page.text
    assert (await staff_client.get(f"{API}?since=0026-01-01", headers=STAFF)).status_code == 422


@pytest.mark.parametrize(
    ("name", "values", "top", "segments"),
    [
        ("months", {"median_days": 10, "p90_days": 37}, 40, [(0, 0, 25), (1, 25, 67.5)]),
        ("months", {"median_days": 2, "p90_days": 5}, 5, [(0, 0, 40), (1, 40, 60)]),
        ("months", {"median_days": None, "p90_days": None}, 1, []),
        ("age", WAITING, 5, [(0, 0, 20), (1, 20, 20), (2, 40, 60)]),
    ],
)
def test_bars_are_proportional_to_their_figures(
    name: str, values: dict[str, float], top: int, segments: list[tuple[float, ...]]
) -> None:
    chart = chart_of(SECTIONS[name], [Row("", values)])
    [(_, drawn)] = chart.bars
    assert [(each.series, each.start, each.length) for each in drawn] == segments
    assert (chart.ticks[0], chart.ticks[-1]) == ((0, 0), (top, 100))


async def test_public_catalogue_shows_the_measured_time(client: AsyncClient, bus: Bus) -> None:
    measured = {"handling_time": TypicalHandlingTime(cases=12, median_days=0, p90_days=9)}
    kind = CaseType(next(each for each in read_types() if each["code"] == "FORH"), published=True)
    summary = kind.summary(clock.now())
    bus.answer(ListCaseTypes, Catalogue(items=[summary.model_copy(update=measured), summary]))
    bus.answer(GetCaseType, kind.view(clock.now()).model_copy(update=measured))
    assert (await client.get("/katalog")).text.count("Halvparten får svar samme dag") == 1
    assert "ni av ti innen 9 dager" in (await client.get("/katalog/FORH")).text
    items = (await client.get("/api/v1/catalogue")).json()["items"]
    assert [each["handling_time"] for each in items] == [
        {"cases": 12, "median_days": 0, "p90_days": 9},
        None,
    ]


def test_a_practice_has_no_incidents_and_does_not_call_that_an_outage():
    report = HandlingTimesReport(**dict(REPORT) | {"training": True}, incidents=None)
    section = next(each for each in SECTIONS.values() if each.group == "incident_month")
    assert "hendelse" not in as_csv(report, "nb").partition("\n")[2].lower()
    assert len(section_as_csv(report, section, "nb").splitlines()) == 1
