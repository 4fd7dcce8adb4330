"""Rules, the one-page form and the work after approval are edited without YAML."""

from __future__ import annotations

import pytest

from gateway.features.case_types.editor.review import address
from services.cases.contract.operations.type_drafts import TryTypeDraft
from tests.storage.cases.case_types.test_editor import CODE, NEW_QUESTION, content, garden
from tests.storage.cases.people import ADMINISTRATOR
from tests.support.documentation import example

__all__ = ["garden"]
pytestmark = [pytest.mark.slow, pytest.mark.anyio]
DEPTH = "q_dybde_pa_leira"


def page(section, **query):
    return address(CODE, "/innstilling", avsnitt=section, **query)


async def test_a_new_rule_checks_the_answers(garden, driver):
    await garden.save(NEW_QUESTION, {"q.label.nb": "Til fjell", "q.type": "number"})
    rule = {"p.fields.0": DEPTH, "p.says.nb": "Fjellet ligger under leira."}
    refused = await (await garden.form(page("rules", mal="order"))).post(rule)
    assert "Velg minst 2 spørsmål" in refused.text
    rule |= {"p.fields.1": "q_til_fjell", "p.when": "when", "p.when.q_grunn": "leire"}
    await garden.save(page("rules", mal="order"), rule)
    assert "Gjelder når «Grunn» er Leire" in await garden.text(address(CODE, "/innstillinger"))
    trial = TryTypeDraft(code=CODE, answers={"q_grunn": "leire", DEPTH: 3, "q_til_fjell": 2})
    assert "rule_order" in [each.code for each in driver.request(trial, ADMINISTRATOR).errors]

    colleagues = await garden.form(page("rules", nr="0"))
    await garden.save(page("rules", nr="0"), go="remove")
    assert (await colleagues.post()).status_code == 409
    assert "rules" not in content(driver)


async def test_a_rule_cannot_compare_a_date_with_a_number(garden, driver):
    await garden.save(NEW_QUESTION, {"q.label.nb": "Start", "q.type": "date"})
    rule = {"p.fields.0": DEPTH, "p.fields.1": "q_start", "p.says.nb": "Feil"}
    await garden.save(page("rules", mal="order"), rule)
    review = await garden.text(address(CODE, "/publiser"))
    assert f'{page("rules", nr="0")}">Kontroller av svarene</a>: Feltet «Start»' in review
    trial = TryTypeDraft(code=CODE, answers={"q_grunn": "leire", DEPTH: 3, "q_start": "2030-01-01"})
    assert [each.field for each in driver.request(trial, ADMINISTRATOR).errors] == ["properties"]


async def test_a_one_page_form_and_finished_work_are_built_from_nothing(garden, driver):
    await garden.save(NEW_QUESTION, {"q.label.nb": "Ventil"})
    await garden.save(NEW_QUESTION, {"q.label.nb": "Bygd", "q.type": "date"})
    await garden.save(
        NEW_QUESTION, {"q.label.nb": "Foto", "q.type": "attachment", "q.kind": "FOTO"}
    )
    quick = {"p.title.nb": "Lite bed", "p.ask.0": "properties", "p.ask.2": "q_ventil"}
    presets = {"p.preset.q_grunn": "leire", f"p.preset.{DEPTH}": "0", "p.preset.q_bygd": "today"}
    await garden.save(page("quick"), quick | presets, go="stay")
    await garden.save(page("quick"), {"p.scan.q_ventil.into": "q_foto"})
    await garden.save(page("work"), {"p.orders": ["inspection"]})
    await garden.save(page("work"), {"p.orders_first.inspection": "always"})
    await garden.save(page("documentation", mal="trench_photos"))
    duty = {"p.label.nb": "1. års skjøtsel " * 5, "p.help.nb": "Luk.", "p.every_months": "12"}
    await garden.save(page("duties"), duty)
    done = {"p.date": "q_bygd", "p.documentation.trench_photos": "q_foto"}
    await garden.save(page("reported_done"), done)
    await garden.save(address(CODE, "/publiser"))

    assert content(driver)["quick"] == {
        "title": {"nb": "Lite bed"},
        "ask": ["properties", "q_ventil"],
        "preset": {"q_grunn": "leire", DEPTH: 0, "q_bygd": "today"},
        "scan": {"q_ventil": {"into": "q_foto", "title": {"nb": "Ventil"}}},
    }
    work = content(driver)["work"]
    assert (work["orders_first"], work["duties"][0]["every_months"]) == ({"inspection": {}}, 12)
    assert work["reported_done"][0]["documentation"] == {"trench_photos": "q_foto"}
    await garden.save(page("documentation", nr="0"), go="remove")
    assert content(driver)["work"]["reported_done"] == [{"date": "q_bygd"}]


@pytest.mark.parametrize(
    ("encoding", "result"),
    [
        ("utf-8-sig", "Ingen feil"),
        ("utf-16", "Ingen feil"),
        ("cp1252", "Linje 9: Teksten har feil tegnsett"),
        ("utf-16-le", "Linje 1: Teksten har feil tegnsett"),
    ],
)
async def test_an_uploaded_file_is_decoded_or_refused_at_the_line(editor, encoding, result):
    form = await editor.form("/katalog/VMAL/ny", "/katalog/VMAL/")
    file = {"file": ("regnbed.yaml", example("case-types.md", "yaml").encode(encoding))}
    assert (
        result
        in (await editor.client.post("/katalog/VMAL/kontroller", data=form.values, files=file)).text
    )
