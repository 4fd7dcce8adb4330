"""The form editor refuses incomplete forms, and forms that a colleague has overtaken."""

from __future__ import annotations

import pytest

from gateway.features.case_types.editor.review import address
from tests.storage.cases.case_types.test_editor import CODE, NEW_QUESTION, OUTLINE

pytestmark = pytest.mark.anyio
STEP = address(CODE, "/steg", steg="details")
TERMS = address(CODE, "/om")
WORK = address(CODE, "/innstilling", avsnitt="work")
BLOCKS = address(CODE, "/fellesdeler", steg="details")


@pytest.fixture
async def blank(editor):
    """The editor with a new type that has no questions of its own."""
    about = {"t.title.nb": "Melding om regnbed", "t.summary.nb": "Før dere bygger."}
    await editor.save("/katalog/ny", {**about, "t.professions": ["rorlegger"]})
    return editor


@pytest.mark.parametrize(
    ("path", "changes", "control"),
    [
        ("/katalog/ny", {}, "t-title-nb"),
        (f"/katalog/ny?fra={CODE}", {"t.title.nb": ""}, "t-title-nb"),
        (TERMS, {"t.title.nb": ""}, "t-title-nb"),
        (address(CODE, "/steg"), {}, "s-title-nb"),
        (address(CODE, "/innstilling", avsnitt="duties"), {}, "p-label-nb"),
        (BLOCKS, {"block": "dates", "b.dates": []}, "b-dates"),
    ],
)
async def test_a_missing_value_is_named(blank, path, changes, control):
    refused = await (await blank.form(path)).post(changes)
    assert refused.status_code == 422
    assert f'href="#f-{control}"' in refused.text


@pytest.mark.parametrize(
    ("path", "changes"),
    [
        (STEP, {"s.title.nb": "Bedet"}),
        (TERMS, {"t.title.nb": "Bed"}),
        (WORK, {"p.orders": "inspection"}),
    ],
)
async def test_a_colleagues_change_is_not_overwritten(blank, path, changes):
    mine = await blank.form(path)
    await blank.save(path, changes)
    assert (await mine.post()).status_code == 409


async def test_a_step_is_not_removed_with_a_question_that_was_added_meanwhile(blank):
    mine = await blank.form(address(CODE, fjern="step.details"), "/fjern")
    await blank.save(NEW_QUESTION, {"q.label.nb": "Areal"})
    assert (await mine.post()).status_code == 409


async def test_a_removed_step_is_neither_moved_nor_added_to(blank):
    moves, blocks = await blank.form(OUTLINE, "/flytt"), await blank.form(BLOCKS)
    await (await blank.form(address(CODE, fjern="step.details"), "/fjern")).post()
    assert (await moves.post(go="up:step.details")).status_code == 409
    assert (await blocks.post({"block": "dates", "b.dates": "planned_start"})).status_code == 409


async def test_at_least_one_type_stays_on_offer(editor):
    assert (await editor.client.post("/katalog/utvalg", data={"seen": ""})).status_code == 422
