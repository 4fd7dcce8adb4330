"""The staff list of overdue permit obligations."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.types.duties import Duties, DutyView
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
LATE = DutyView.model_validate(
    {
        **dict.fromkeys(("number_label", "kind", "every_months", "answered_at", "answered_by")),
        "duty_id": "duty-1",
        "case": {"case_id": "case-1", "number": "VA-2026-000007"},
        "firm": {"firm_id": "firm-1", "name": "Muffe Rør AS", "orgnr": "311153056"},
        "place": "Storgata 1",
        "code": "meter_returned",
        "label": {"nb": "Måleren leveres tilbake", "nn": "x", "en": "x"},
        "help": {"nb": "x", "nn": "x", "en": "x"},
        "due_at": clock.now() - timedelta(days=3),
        "text": "",
        "number": None,
        "document_ids": [],
    }
)


async def test_overdue_obligation_links_to_its_case(staff_client: AsyncClient, bus: Bus) -> None:
    bus.open_session("staff", SIGRID, "operator")
    bus.answer(ListDuties, Duties(items=[LATE], next="more"))
    page = (await staff_client.get("/plikter", headers=by_cookie("staff"))).text
    [requested] = bus.of(ListDuties)
    assert requested.request == ListDuties(overdue=True)
    assert 'href="/saker/case-1#plikter"' in page
    for words in ("Måleren leveres tilbake", "Muffe Rør AS", "VA-2026-000007", "cursor=more"):
        assert words in page


async def test_obligation_links_to_the_municipalitys_form(client: AsyncClient, bus: Bus) -> None:
    address = "https://kommunen.example/graving"
    show_case(bus, duties=[LATE.model_copy(update={"form_url": address}).model_dump()])
    bus.open_session("kari", KARI)
    page = (await client.get("/saker/case-1/plikter/duty-1", headers=by_cookie("kari"))).text
    assert f'href="{address}"' in page
    other = await client.get("/saker/case-1/plikter/duty-2", headers=by_cookie("kari"))
    assert other.status_code == 404
