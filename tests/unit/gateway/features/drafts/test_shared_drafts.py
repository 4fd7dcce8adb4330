"""What a user sees when a colleague edits or submits the same draft."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.drafts import CompareDraft, DeleteDraft, SaveForm
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import DraftComparison
from services.chassis import clock
from tests.unit.gateway.cases import WORDS, show_case

pytestmark = pytest.mark.anyio
STEP = "/saker/case-1/skjema/form"
WHY = FieldView(name="why", type="text", label=WORDS)


@pytest.mark.parametrize(("minutes", "is_named"), [(14, True), (15, False)])
async def test_a_colleague_counts_as_editing_for_15_minutes(
    as_firm, bus, set_clock, minutes, is_named
):
    edited = {"by": {"person_id": "per", "name": "Per Muffe"}, "at": clock.now()}
    show_case(bus, fields=[WHY], status="draft", edited=edited)
    set_clock(edited["at"] + timedelta(minutes=minutes))
    page = await as_firm.get(STEP)
    assert (page.status_code, "Per Muffe" in page.text) == (200, is_named)


async def test_autosave_reports_that_the_draft_was_submitted(as_firm, bus):
    show_case(bus, fields=[WHY], status="draft")
    bus.answer(SaveForm, RemoteRefusal("ActionNotOpen", "conflict"))
    answer = await as_firm.post(STEP, data={"version": "1", "go": "autosave"})
    assert (answer.status_code, bus.of(CompareDraft)) == (409, [])


async def test_changes_to_other_answers_are_merged_without_asking(as_firm, bus):
    case, stale = (
        show_case(bus, fields=[WHY], status="draft"),
        RemoteRefusal("StaleVersion", "conflict"),
    )
    bus.answer(SaveForm, lambda asked: case if asked.version == 2 else stale)
    bus.answer(
        CompareDraft,
        DraftComparison.model_construct(
            version=2, mine={"why": "Brudd"}, theirs=["when"], conflicts=[]
        ),
    )
    answer = await as_firm.post(STEP, data={"version": "1", "why": "Brudd", "go": "later"})
    assert answer.headers["location"] == "/saker?vis=kladder"


async def test_deleting_opens_a_submitted_case_and_reports_other_refusals(as_firm, bus):
    bus.answer(DeleteDraft, RemoteRefusal("ActionNotOpen", "conflict"))
    assert (await as_firm.post("/saker/case-1/slett-utkast")).headers["location"] == "/saker/case-1"
    bus.answer(DeleteDraft, RemoteRefusal("RoleMissing", "forbidden"))
    assert (await as_firm.post("/saker/case-1/slett-utkast")).status_code == 403


async def test_adding_a_row_does_not_hide_the_rows_that_a_colleague_saved(as_firm, bus):
    table = FieldView(name="pipes", type="rows", label=WORDS, columns=[WHY])
    show_case(bus, fields=[table], status="draft", values={"pipes": [{"why": "Fra Per"}]})
    bus.answer(SaveForm, RemoteRefusal("StaleVersion", "conflict"))
    bus.answer(
        CompareDraft,
        DraftComparison.model_construct(version=2, mine={}, theirs=["pipes"], conflicts=[]),
    )
    assert (
        'value="Fra Per"'
        in (await as_firm.post(STEP, data={"version": "1", "go": "add:pipes"})).text
    )
