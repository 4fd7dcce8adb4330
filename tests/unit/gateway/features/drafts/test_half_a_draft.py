"""A draft retains typed input, including incomplete answers."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.features.drafts.step_files import drop_file
from gateway.features.drafts.step_page import numbers_first
from gateway.ui.form_fields import show_field
from services.cases.contract.operations.drafts import CheckCase, SaveForm
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import CaseRef, Duplicate
from services.cases.contract.types.enums import FieldType
from services.cases.contract.types.forms import CheckView, FieldProblem
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
STEP = "/saker/case-1/skjema/form"
WHERE = FieldView(name="properties", type="properties", label=WORDS, required=True)


async def test_partial_property_is_saved_and_flagged_on_continuing(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    half = {"properties": [{"address": "Storgata 5"}]}
    draft = {"status": "draft", "waiting_on": "firm", "unfinished": half}
    bus.answer(SaveForm, show_case(bus, fields=[WHERE], type="HALF", **draft))
    lacks = FieldProblem(field="properties.0.gnr", code="required", step="form")
    bus.answer(CheckCase, CheckView(complete=False, problems=[lacks], steps_complete=[]))
    headers = by_cookie("kari")

    assert 'value="Storgata 5"' in (await client.get(STEP, headers=headers)).text
    typed = {"properties.0.address": "Storgata 5", "version": "1"}
    later = await client.post(STEP, data={**typed, "go": "later"}, headers=headers)
    assert (later.status_code, later.headers["location"]) == (303, "/saker?vis=kladder")
    assert bus.of(SaveForm)[-1].request.values == half
    on = await client.post(STEP, data={**typed, "go": "next"}, headers=headers)
    assert "Eiendom 1, Gnr.:" in on.text
    reported = await client.post(STEP, data={**typed, "go": "autosave"}, headers=headers)
    assert "Noen felt må rettes" in reported.json()["words"]


async def test_picked_address_is_saved_but_an_empty_row_is_not(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    draft = {"status": "draft", "waiting_on": "firm"}
    bus.answer(SaveForm, show_case(bus, fields=[WHERE], type="PICKED", **draft))
    bus.answer(CheckCase, CheckView(complete=False, problems=[], steps_complete=[]))
    typed, headers = {"properties.0.address": "Storg", "version": "1"}, by_cookie("kari")
    pick = "pick:properties:0:4601/164/123/0/60.39/5.32:Storgata 5"
    picked = await client.post(STEP, data={**typed, "go": pick}, headers=headers)
    assert (picked.status_code, picked.headers["location"]) == (303, STEP)
    [saved] = bus.of(SaveForm)[-1].request.values["properties"]
    assert (saved["address"], saved["gnr"]) == ("Storgata 5", "164")
    longer = await client.post(STEP, data={**typed, "go": "add:properties"}, headers=headers)
    assert 'name="properties.1.gnr"' in longer.text


def test_conditional_field_is_required_only_when_its_condition_holds() -> None:
    why = FieldView(name="why", type="text", label=WORDS, required_when={"kind": ["other"]})
    needed = [show_field(why, {"kind": kind}, {}, None).needed for kind in ("other", "new")]
    assert needed == [True, False]


async def test_similar_case_warning_is_shown_on_the_property_step(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    known = CaseRef.model_construct(case_id="case-2", number="2026/2", place="Storgata 5")
    like_it = [Duplicate.model_construct(own=True, case=known)]
    check = CheckView(complete=False, problems=[], steps_complete=[])
    bus.answer(CheckCase, check.model_copy(update={"duplicates": like_it}))
    for view in (WHERE, FieldView(name="why", type="text", label=WORDS)):
        show_case(bus, fields=[view], type=view.name.upper(), status="draft", waiting_on="firm")
        page = (await client.get(STEP, headers=by_cookie("kari"))).text
        assert ("2026/2, Storgata 5" in page) is (view is WHERE)


@pytest.mark.parametrize("kind", ["rows", "properties"])
async def test_a_row_removed_without_scripts_is_removed_from_the_draft(
    client: AsyncClient, bus: Bus, kind: FieldType
) -> None:
    bus.open_session("kari", KARI)
    columns = [FieldView(name="address", type="text", label=WORDS)] if kind == "rows" else []
    field = FieldView(name="places", type=kind, label=WORDS, columns=columns)
    draft = {"status": "draft", "waiting_on": "firm"}
    bus.answer(SaveForm, show_case(bus, fields=[field], type=f"LESS-{kind.upper()}", **draft))
    bus.answer(CheckCase, CheckView(complete=False, problems=[], steps_complete=[]))
    typed = {f"places.{at}.address": f"Vei {at}" for at in range(3)} | {"version": "1"}
    await client.post(STEP, data={**typed, "go": "remove:places:1"}, headers=by_cookie("kari"))
    saved = bus.of(SaveForm)[-1].request.values["places"]
    assert saved == [{"address": "Vei 0"}, {"address": "Vei 2"}]


def test_a_number_that_may_have_thousands_is_shown_as_it_was_typed() -> None:
    view = FieldView(name="reading", type="number", label=WORDS)
    shown = [show_field(view, {"reading": each}, {}, None).value for each in ("1.050", 1.05, 0)]
    assert shown == ["1.050", "1,05", "0"]


def test_an_organisation_number_moves_in_front_of_its_own_name_only():
    kinds = {"owner_name": "text", "owner_orgnr": "orgnr", "why": "text", "payer_orgnr": "orgnr"}
    fields = [
        show_field(FieldView(name=x, type=kind, label=WORDS), {}, {}, None)
        for x, kind in kinds.items()
    ]
    assert [each.view.name for each in numbers_first(fields)] == [
        "owner_orgnr",
        "owner_name",
        "why",
        "payer_orgnr",
    ]


def test_dropping_a_file_leaves_the_other_answers():
    values = {"plans": ["a", "b"], "why": "Brudd"}
    for button in ("drop:plans:a", "drop:why:a", "drop:unknown:a"):
        drop_file(values, button)
    assert values == {"plans": ["b"], "why": "Brudd"}


@pytest.mark.parametrize(("prefilled", "is_folded"), [(["a"], False), (["a", "b"], True)])
async def test_prefilled_answers_are_folded_only_if_there_are_several(
    as_firm, bus, prefilled, is_folded
):
    fields = [FieldView(name=name, type="text", label=WORDS) for name in "ab"]
    show_case(
        bus,
        fields=fields,
        status="draft",
        values={"a": "1", "b": "2"},
        origin={"prefilled": prefilled},
    )
    before = (await as_firm.get(STEP)).text.partition('name="a"')[0]
    assert (before.count("<details") > before.count("</details")) == is_folded
