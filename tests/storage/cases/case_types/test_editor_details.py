"""Edits at the edges of what the form editor allows."""

from __future__ import annotations

import pytest

from gateway.features.case_types.editor.review import address
from tests.storage.cases.case_types.test_editor import CODE, NEW_QUESTION, OUTLINE, content, fields
from tests.storage.cases.case_types.test_editor_refusals import BLOCKS, WORK, blank

pytestmark = pytest.mark.anyio
__all__ = ["blank"]


async def test_half_of_a_block_comes_without_its_rule(blank, driver):
    await blank.save(BLOCKS, {"block": "dates", "b.dates": "planned_start"})
    assert not content(driver).get("rules")


async def test_a_button_that_does_not_apply_changes_no_question(blank, driver):
    await blank.save(NEW_QUESTION, {"q.label.nb": "Areal"}, go="restore")
    before = content(driver)["steps"]
    await (await blank.form(OUTLINE, "/flytt")).post(go="up:field.properties")
    await blank.save(WORK, go="remove")
    assert content(driver)["steps"] == before


async def test_a_shared_text_may_become_a_long_text_with_its_own_length(blank, driver):
    await blank.save(BLOCKS, {"block": "owner", "b.owner": "owner_name"})
    longer = {"q.type": "long_text", "q.max_length": "20000", "q.label.nb": "x" * 300}
    await blank.save(address(CODE, "/sporsmal", felt="owner_name"), longer)
    assert fields(driver)["owner_name"]["max_length"] == 20000


async def test_a_one_page_form_retains_decimals_and_scans_only_what_it_asks(blank, driver):
    for label, kind in (("Areal", "number"), ("Ventil", "text"), ("Foto", "attachment")):
        await blank.save(NEW_QUESTION, {"q.label.nb": label, "q.type": kind, "q.kind": "FOTO"})
    page, overview = address(CODE, "/innstilling", avsnitt="quick"), address(CODE, "/innstillinger")
    assert "avsnitt=quick" in await blank.text(overview)
    await blank.save(page, {"p.title.nb": "Bed", "p.ask.0": "properties", "p.ask.1": "q_ventil"})
    await blank.save(
        page, {"p.ask.1": "", "p.scan.q_ventil.into": "q_foto", "p.preset.q_areal": "2,5"}
    )
    quick = content(driver)["quick"]
    assert (quick["preset"], quick.get("scan", {})) == ({"q_areal": 2.5}, {})


async def test_a_valid_definition_is_checked_without_an_error_status(editor):
    form = await editor.form("/katalog/VMAL/ny", "/katalog/VMAL/")
    assert (
        await editor.client.post("/katalog/VMAL/kontroller", data=form.values)
    ).status_code == 200


async def test_a_table_may_require_exactly_one_row(blank, driver):
    table = {"q.label.nb": "Planter", "q.type": "rows", "q.new_columns": "Art"}
    await blank.save(NEW_QUESTION, table | {"q.fewest": "1", "q.most": "1"})
    assert fields(driver)["q_planter"]["most"] == 1
