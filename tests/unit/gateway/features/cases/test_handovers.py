"""Bulk reassignment of cases to a colleague."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.handling import AssignCases
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.zones import ListCaseworkers
from services.cases.contract.types.case import CasePage
from services.cases.contract.types.handovers import Handover, Handovers
from services.cases.contract.types.parties import PersonRef
from services.cases.contract.types.zones import Caseworkers
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
SIGNED = by_cookie("staff")


async def test_bulk_handover_selects_all_cases_and_reports_the_result(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", SIGRID, "operator")
    bus.answer(ListCases, CasePage(items=[show_case(bus)]))
    bus.answer(ListCaseworkers, Caseworkers(items=[PersonRef(person_id="sara", name="Sara Sak")]))
    outcomes = [
        Handover(case_id="case-1", number="2026/1", outcome="given"),
        Handover(case_id="case-2", number="2026/2", outcome="refused", code="ActionNotOpen"),
    ]
    bus.answer(AssignCases, Handovers(items=outcomes))
    page = (await staff_client.get("/fordel?vis=mine&alle", headers=SIGNED)).text
    assert 'value="case-1" aria-label="Merk sak 2026/1" checked' in page
    assert 'name="had.case-1"' in page
    form = {"case_ids": ["case-1", "case-2"], "person_id": "sara", "had.case-1": "none"}
    page = (await staff_client.post("/fordel?vis=mine", data=form, headers=SIGNED)).text
    assert bus.of(AssignCases)[0].request.instead_of == {"case-1": "none"}
    assert "Én sak er gitt til Sara Sak." in page
    assert '<a href="/saker/case-2">2026/2</a>' in page
    form["person_id"] = ""
    refused = await staff_client.post("/fordel?vis=mine", data=form, headers=SIGNED)
    assert refused.status_code == 422
    assert 'value="case-1" aria-label="Merk sak 2026/1" checked' in refused.text
