"""The forms in which staff type what a person sent on paper."""

from __future__ import annotations

import re

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.staff_cases import CorrectRegistration
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.zones import ServiceArea
from tests.unit.gateway.cases import WORDS, show_case

pytestmark = pytest.mark.anyio
PATH = "/saker/case-1/rett-opplysninger"
PERSON = {
    "name": "Pia Rør",
    "postal_address": "Storgata 1\n5003 Fjordby",
    "reason": "Skrivefeil",
    "seen": "1",
}


@pytest.fixture
def paper_case(bus):
    fields = [
        FieldView(name="why", type="text", label=WORDS),
        FieldView(name="from_map", type="yes_no", label=WORDS, touches="source"),
        FieldView(name="where", type="properties", label=WORDS),
    ]
    return show_case(
        bus,
        fields=fields,
        values={"why": "Lagret svar"},
        applicant={"kind": "person", "name": "Pia"},
        actions=[{"name": "cancel_registration", "enabled": True}],
    )


@pytest.mark.parametrize(
    ("code", "shown"), [("Outdated", "Lagret svar"), ("ActionNotOpen", "Mitt svar")]
)
async def test_only_a_conflict_replaces_a_typed_answer(as_staff, bus, paper_case, code, shown):
    bus.answer(CorrectRegistration, RemoteRefusal(code, "conflict"))
    page = (await as_staff.post(PATH, data=PERSON | {"why": "Mitt svar"})).text
    assert re.findall(r'name="why"[^>]* value="(.*?)"', page) == [shown]
    assert 'name="from_map"' not in page


async def test_only_a_bare_cadastral_number_gets_the_utilitys_municipality(
    as_staff, bus, paper_case, register
):
    bus.answer(GetServiceArea, ServiceArea(municipalities=["4601"]))
    rows = {
        "where.0.gnr": "1",
        "where.1.gnr": "2",
        "where.1.kommunenr": "0301",
        "where.2.address": "Kaien 2",
    }
    await as_staff.post(PATH, data=PERSON | rows)
    assert bus.of(CorrectRegistration)[0].request.values["where"] == [
        {"gnr": "1", "kommunenr": "4601"},
        {"gnr": "2", "kommunenr": "0301"},
        {"address": "Kaien 2"},
    ]


@pytest.mark.parametrize("enabled", [True, False])
async def test_staff_get_a_form_only_for_what_the_applicant_may_do(as_staff, bus, enabled):
    show_case(bus, applicant_actions=[{"name": "supplement", "enabled": enabled}])
    page = await as_staff.get("/saker/case-1/fra-sokeren/supplement")
    assert (page.status_code, 'name="received_on"' in page.text) == (200, enabled)
