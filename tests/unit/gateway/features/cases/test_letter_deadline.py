"""A deficiency letter's deadline defaults to the case type's unless the caseworker sets a date."""

from __future__ import annotations

import re

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.types.actions import ActionView
from services.chassis import clock
from services.chassis.norway import add_weeks, push_to_working_day
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WEEKS, show_case
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
_DUE_ON = re.compile(r'<input[^>]* name="due_on"[^>]* value="([^"]*)"')


@pytest.fixture
def case(bus: Bus) -> str:
    """Stub a case that allows a deficiency letter and return its id."""
    view = show_case(bus, actions=[ActionView(name="request_information", enabled=True)])
    bus.answer(RequestInformation, view)
    bus.open_session("sigrid", SIGRID, "operator")
    return view.case_id


async def test_due_date_defaults_to_the_case_types_deadline(
    staff_client: AsyncClient, case: str
) -> None:
    page = (await staff_client.get(f"/saker/{case}", headers=by_cookie("sigrid"))).text
    last_day = push_to_working_day(add_weeks(clock.today(), WEEKS))
    assert _DUE_ON.findall(page) == [last_day.isoformat()]


@pytest.mark.parametrize("chosen", ["", "2030-05-01"])
async def test_entered_due_date_is_sent(
    staff_client: AsyncClient, bus: Bus, case: str, chosen: str
) -> None:
    letter = {"missing.0.text": "Mangler kart", "due_on": chosen}
    headers = by_cookie("sigrid")
    answer = await staff_client.post(f"/saker/{case}/mangelbrev", data=letter, headers=headers)
    assert answer.status_code == 303
    [sent] = bus.of(RequestInformation)
    assert (sent.request.due_on.isoformat() if sent.request.due_on else "") == chosen


async def test_draft_letter_without_a_due_date_gets_the_default(
    staff_client: AsyncClient, bus: Bus, case: str
) -> None:
    by = {"person_id": "sigrid", "name": "Sigrid Sak"}
    begun = {"missing": [{"text": "Hvor dypt?"}], "prepared_at": clock.now(), "prepared_by": by}
    show_case(bus, actions=[ActionView(name="request_information", enabled=True)], prepared=begun)
    page = (await staff_client.get(f"/saker/{case}", headers=by_cookie("sigrid"))).text
    last_day = push_to_working_day(add_weeks(clock.today(), WEEKS))
    assert _DUE_ON.findall(page) == [last_day.isoformat()]
