"""Case pages and conditional questions that other answers hide."""

from __future__ import annotations

from typing import Any

import pytest
from httpx import AsyncClient

from services.cases.contract.types.catalogue import FieldView
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
FIELDS = [
    FieldView(name="has_meter", type="yes_no", label=WORDS),
    FieldView(name="remark", type="text", label=WORDS),
    FieldView(name="meter", type="text", label=WORDS, shown_when={"has_meter": ["yes"]}),
]
ITEM = {"code": "correct_field", "text": "Hvilken måler?", "target": "meter"}


async def offered(client: AsyncClient, bus: Bus, **case: Any) -> list[str]:
    """Return the fields that the deficiency form offers as targets."""
    bus.open_session("staff", SIGRID, "operator")
    actions = [{"name": "request_information", "enabled": True}]
    show_case(bus, fields=FIELDS, type="HIDDEN", actions=actions, **case)
    page = (await client.get("/saker/case-1", headers=by_cookie("staff"))).text
    return [field.name for field in FIELDS if f'<option value="{field.name}"' in page]


async def test_only_shown_questions_are_offered(staff_client: AsyncClient, bus: Bus) -> None:
    assert await offered(staff_client, bus, values={"has_meter": False}) == ["has_meter", "remark"]
    assert "meter" in await offered(staff_client, bus, values={"has_meter": True})


async def test_a_prepared_item_keeps_its_target(staff_client: AsyncClient, bus: Bus) -> None:
    by = {"person_id": "sigrid", "name": "Sigrid"}
    prepared = {"missing": [ITEM], "prepared_at": clock.now(), "prepared_by": by}
    assert "meter" in await offered(staff_client, bus, prepared=prepared)


async def test_both_sides_see_the_answer(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    bus.open_session("staff", SIGRID, "operator")
    now = clock.now()
    item = {**ITEM, "item_id": "i1", "number": 1, "state": "answered", "answered_at": now}
    letter = {"number": 1, "severity": "minor", "sent_at": now, "due_at": now}
    letters = [{**letter, "items": [{**item, "value": "GM-777"}]}]
    show_case(bus, fields=FIELDS, type="HIDDEN", status="supplemented", deficiencies=letters)
    for portal, session in ((client, "kari"), (staff_client, "staff")):
        assert "GM-777" in (await portal.get("/saker/case-1", headers=by_cookie(session))).text
