"""The incident page shows nearby work, and works without the cases service."""

from __future__ import annotations

import asyncio

import pytest

from services.cases.contract.operations.sites import ListWorkNearby
from services.cases.contract.types.drafts import CaseRef
from services.cases.contract.types.sites import WorkNearby, WorkSite
from services.identity.contract.operations.firms import GetContact
from services.identity.contract.types.firms import FirmContact
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.types.incidents import Incidents
from tests.unit.gateway.features.incidents.test_duty_centre_pages import VIGDIS, incident
from tests.unit.gateway.people import by_cookie

pytestmark = pytest.mark.anyio
TITLE = dict.fromkeys(("nb", "nn", "en"), "Rørleggermelding")
SITE = WorkSite(
    case=CaseRef(case_id="c1", number="VA-2026-000001", type_title=TITLE, place="Storgata 3"),
    firm_id="f1",
    firm_name="Grøft <b> AS",
    metres=40,
    lat=60.39,
    lon=5.32,
    trench="started",
    shut_offs=[],
    contacts=[],
    contact_person_id="p1",
)


async def page_of(client, bus, **changes):
    bus.open_session("vigdis", VIGDIS, "operator")
    known = incident("A-222222", "Ved brua").model_copy(
        update={"lat": 60.39, "lon": 5.32} | changes
    )
    bus.answer(GetIncident, known)
    bus.answer(ListIncidents, Incidents(items=[]))
    answer = await client.get("/hendelser/A-222222", headers=by_cookie("vigdis"))
    assert answer.status_code == 200
    return answer.text


async def test_the_firms_contact_is_called_if_the_case_names_no_number(staff_client, bus):
    bus.answer(ListWorkNearby, WorkNearby(radius=300, sites=[SITE], surveys=[]))
    bus.answer(GetContact, FirmContact(name="Ada", phone="+4790000001", email="a@firm.example"))
    top = (await page_of(staff_client, bus)).partition("Vannet spruter")[0]
    assert "Graving pågår, 40 m unna" in top
    assert 'href="tel:+4790000001"' in top
    assert "Grøft &lt;b&gt; AS" in top


@pytest.mark.parametrize("hangs", [False, True])
async def test_the_page_works_while_cases_is_down_or_hangs(staff_client, bus, monkeypatch, hangs):
    answer = bus.call

    async def call(request, **options):
        if hangs and isinstance(request, ListWorkNearby):
            await asyncio.Event().wait()
        return await answer(request, **options)

    monkeypatch.setattr(bus, "call", call)
    page = await page_of(staff_client, bus, state="reported")
    assert "Vi får ikke hentet arbeid i nærheten" in page
    assert 'action="/hendelser/A-222222/kvitter"' in page


async def test_an_unknown_position_is_not_shown_as_no_digging(staff_client, bus):
    assert "Vi fant ikke stedet på kartet" in await page_of(staff_client, bus, lat=None, lon=None)
    assert bus.of(ListWorkNearby) == []
