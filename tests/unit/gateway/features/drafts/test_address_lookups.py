"""When the address register is asked, and when its answer is taken without a choice."""

from __future__ import annotations

import re

import pytest
from fastapi import Request

from gateway.features.addresses.form_rows import complete_rows
from gateway.platform.addresses.models import AddressAnswer
from tests.unit.gateway.emergency.test_emergency_reports import hit
from tests.unit.gateway.features.drafts.test_property_field import STEP, find, open_draft, serve
from tests.unit.gateway.people import KARI
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    ("query", "source", "municipalities"),
    [
        ("q=Kaien 2", "kartverket", ["4601", None]),
        ("q=Kaien 2", "unavailable", ["4601"]),
        ("q=16/12", "kartverket", ["4601"]),
        ("lat=60.39&lon=5.32", "kartverket", [None]),
    ],
)
async def test_only_a_street_without_a_local_match_is_searched_again(
    as_firm, bus, register, *, query, source, municipalities
):
    serve(bus, "4601")
    register.return_value = AddressAnswer(source=source)
    await as_firm.get(f"/api/v1/addresses?local=true&{query}")
    assert [each.args[0].kommunenr for each in register.call_args_list] == municipalities


@pytest.mark.parametrize(("total", "is_exact"), [(1, True), (11, False)])
async def test_a_match_is_not_exact_if_the_register_has_more(
    as_firm, bus, register, total, is_exact
):
    serve(bus, "4601")
    register.return_value = AddressAnswer(
        source="kartverket", items=[hit("Kaien 2", 0)], total=total
    )
    assert (await find(as_firm, "Kaien 2"))["exact"] == is_exact


@pytest.mark.parametrize(("pressed", "row"), [(1, "1"), (2, "0")])
async def test_matches_are_offered_once_and_for_a_row_that_exists(
    as_firm, bus, register, pressed, row
):
    open_draft(bus)
    register.return_value = AddressAnswer(source="kartverket", items=[hit("Kaien 2", 0)])
    rows = {"properties.0.address": "Kai", "properties.1.address": "Kaie"}
    page = await as_firm.post(STEP, data=rows | {"go": f"look:properties:{pressed}"})
    assert re.findall(r'value="pick:properties:(\d)', page.text) == [row]


async def test_a_row_with_nothing_to_search_for_has_no_failed_lookup(app, bus, register):
    request, rows = Request({"type": "http", "app": app}), [{"kommunenr": "4601"}]
    caller = await caller_of(app.state.gateway, bus, KARI)
    assert await complete_rows(request, caller, "properties", rows) == (rows, None)
