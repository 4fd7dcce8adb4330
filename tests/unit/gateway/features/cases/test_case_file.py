"""CSV export of the case list: streamed page by page, with formulas escaped."""

from __future__ import annotations

import csv
import io
from datetime import UTC, date, datetime
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.features.cases.case_export import COLUMNS, stream_cases_csv
from gateway.platform.formats.spreadsheet import BOM, escape_formula
from gateway.platform.paging import read_whole
from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from gateway.platform.session import Caller
from services.cases.contract.operations.deficiencies import GetSubmissions
from services.cases.contract.operations.overview import ExportCases
from services.cases.contract.operations.reports import GetCaseTimings
from services.cases.contract.types.case import CasePage, CaseRow
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.deficiencies import Submissions
from services.cases.contract.types.parties import FirmRef
from services.cases.contract.types.reports import CaseTiming, CaseTimings
from services.chassis import clock
from services.chassis.messages.paging import COMPLETE
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie, by_token

pytestmark = pytest.mark.anyio
MIDNIGHT = datetime(2026, 7, 1, 22, tzinfo=UTC)
AT = datetime(2026, 7, 1, 22, 30, tzinfo=UTC)


def row(title: str, **more: Any) -> CaseRow:
    return CaseRow.model_validate(
        {
            "case_id": title,
            "number": "VA-2026-000001",
            "type": "RORM",
            "type_title": {"nb": "Rørleggermelding", "nn": "Røyrleggjarmelding", "en": "Notice"},
            "title": title,
            "status": "received",
            "waiting_on": "utility",
            "firm": FirmRef(firm_id="f", name="Rør AS", orgnr="311153056"),
            "place": "Åveien 1; bak huset",
            "zone": "nord",
            "caseworker": None,
            "submitted_at": AT,
            "expected_by": None,
            "due_at": None,
            "updated_at": AT,
            "version": 3,
            **more,
        }
    )


@pytest.fixture(autouse=True)
def _signed_in(bus: Bus) -> None:
    bus.open_session("kari", KARI)
    bus.answer(GetCaseTimings, CaseTimings(items={}))


async def test_export_contains_every_page_in_excel_format(client: AsyncClient, bus: Bus) -> None:
    pages = {
        COMPLETE: CasePage(
            items=[row("Første", zone_name="Sone nord", expected_by=MIDNIGHT, due_at=AT)],
            next="two",
        ),
        "two": CasePage(items=[row("=cmd|' /C calc'!A0", zone="fordeling")], next=None),
    }
    bus.answer(ExportCases, lambda asked: pages[asked.cursor])
    answer = await client.get(
        "/api/v1/cases.csv",
        params={"status": "received", "sort": "due"},
        headers=by_token("kari") | {"Accept-Language": "nb"},
    )
    assert answer.status_code == 200, answer.text
    assert answer.headers["content-type"].startswith("text/csv")
    assert "attachment" in answer.headers["content-disposition"]
    text = answer.content.decode()
    assert text.startswith(BOM)
    lines = list(csv.reader(io.StringIO(text.removeprefix(BOM)), delimiter=";"))
    assert len(lines) == 3
    assert len(lines[0]) == len(COLUMNS)
    assert lines[1][:6] == [
        "VA-2026-000001",
        "Rørleggermelding",
        "Første",
        "Mottatt",
        "Til behandling",
        "Åveien 1; bak huset",
    ]
    assert lines[1][10] == "2026-07-02 00:30", "Norwegian time"
    assert lines[1][11] == "2026-07-01", "the last day, not the midnight after it"
    assert lines[2][2] == "'=cmd|' /C calc'!A0"
    assert [line[8] for line in lines[1:]] == ["Sone nord", "Uten sone"], "no codes"
    asked = [call.request for call in bus.of(ExportCases)]
    assert [(each.status, each.sort, each.cursor) for each in asked] == [
        (["received"], "due", COMPLETE),
        (["received"], "due", "two"),
    ]


async def exported(client: AsyncClient) -> list[dict[str, str]]:
    answer = await client.get("/api/v1/cases.csv", headers=by_token("kari"))
    return list(csv.DictReader(io.StringIO(answer.text.removeprefix(BOM)), delimiter=";"))


async def test_deadline_is_that_of_the_side_whose_turn_it_is(client: AsyncClient, bus: Bus) -> None:
    rows = [
        row("Hos oss", expected_by=MIDNIGHT),
        row("Hos foretaket", waiting_on="firm", due_at=AT),
        row("Ubesvart spørsmål", status="approved", due_at=AT),
    ]
    bus.answer(ExportCases, CasePage(items=rows))
    deadlines = [line["Frist"] for line in await exported(client)]
    assert deadlines == ["2026-07-01", "2026-07-02 00:30", ""]


async def test_export_has_decision_date_closing_date_and_waiting_time(
    client: AsyncClient, bus: Bus
) -> None:
    timing = CaseTiming(
        decided_on=date(2026, 7, 14),
        closed_on=date(2026, 9, 1),
        utility_days=12,
        firm_days=0,
        within_deadline=False,
    )
    bus.answer(ExportCases, CasePage(items=[row("closed"), row("draft")]))
    bus.answer(GetCaseTimings, CaseTimings(items={"closed": timing}))
    closed, draft = await exported(client)
    assert dict(list(closed.items())[14:]) == {
        "Avgjort": "2026-07-14",
        "Avsluttet": "2026-09-01",
        "Behandlingstid (dager)": "12",
        "Hos vannverket (dager)": "12",
        "Ventetid hos foretaket (dager)": "0",
        "Svar innen fristen": "Nei",
        "Gebyrer med mva.": "",
        "Kunde": "",
        "Foretakets referanse": "",
    }
    assert list(draft.values())[14:] == [""] * 9


async def test_staff_export_words_the_waiting_party_for_staff(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("sigrid", SIGRID, "operator")
    bus.answer(ExportCases, CasePage(items=[row("Første", waiting_on="firm")]))
    answer = await staff_client.get("/api/v1/cases.csv", headers=by_cookie("sigrid"))
    assert "Søkeren må svare" in answer.text
    assert "Dere må svare" not in answer.text


async def test_failure_during_export_aborts_the_stream() -> None:
    """An error inside the stream ends the connection before the last chunk."""
    bus = Bus()
    bus.answer(GetCaseTimings, CaseTimings(items={}))
    bus.answer(ExportCases, CasePage(items=[row("Første")], next="two"))
    caller = Caller(
        services=bus,  # type: ignore[arg-type]  # fake RPC client
        portal="contractor",
        default_utility="fjordby",
        language="nb",
        trace="t",
        key="k",
        address="",
        device="",
    )
    lines = stream_cases_csv(caller, await read_whole(caller, ExportCases(), lambda x: x.case_id))
    bus.answer(ExportCases, ServiceUnavailable("cases"))
    assert "Saksnummer" in (await anext(lines)).decode()
    assert "Første" in (await anext(lines)).decode()
    with pytest.raises(ServiceUnavailable):
        await anext(lines)


async def test_refused_export_returns_an_error_response(client: AsyncClient, bus: Bus) -> None:
    bus.answer(ExportCases, RemoteRefusal("InvalidRequest", "invalid"))
    answer = await client.get("/api/v1/cases.csv", headers=by_token("kari"))
    assert answer.status_code == 422
    assert answer.headers["content-type"] == "application/problem+json"


@pytest.mark.parametrize("start", ["=", "+", "-", "@", "\t", "\r", "＝", "  ="])
def test_formulas_are_escaped(start: str) -> None:
    assert escape_formula(f"{start}1+1") == f"'{start}1+1"
    assert escape_formula("Storgata 1") == "Storgata 1"


async def test_a_version_shows_an_answer_that_was_empty_before(as_firm, bus):
    show_case(bus, fields=[FieldView(name="built", type="number", whole=True, label=WORDS)])
    change = {"field": "built", "step": "form", "after": 1987}
    version = {
        "version": 2,
        "at": clock.now(),
        "by": {"person_id": "kari", "name": "Kari"},
        "changes": [change],
    }
    bus.answer(GetSubmissions, Submissions(items=[version]))
    assert "1987" in (await as_firm.get("/saker/case-1/versjoner")).text
