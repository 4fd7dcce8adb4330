"""A new version of a form gives no stored answer or rule another meaning."""

from __future__ import annotations

import pytest

from gateway.features.case_types.editor.review import address
from services.cases.contract.operations.case_rules import AddCaseRule, ListCaseRules
from services.cases.contract.operations.drafts import CreateCase, RestoreDraft, SaveForm, SubmitCase
from services.cases.contract.operations.publishing import RenewDraft
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.rules import SetRules
from services.cases.domain.zones import FALLBACK
from tests.storage.cases.case_types.test_editor import CODE, GROUND, NEW_QUESTION, fields, garden
from tests.storage.cases.complete_forms import COMPLETE
from tests.storage.cases.parties.test_parties import PRO, know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM

__all__ = ["garden"]
pytestmark = [pytest.mark.slow, pytest.mark.anyio]
PUBLISH, DEPTH = address(CODE, "/publiser"), "q_dybde_pa_leira"


def draft_with(driver, **values):
    case = driver.request(CreateCase(type=CODE), FIRM)
    return driver.request(SaveForm(case_id=case.case_id, version=case.version, values=values), FIRM)


async def test_a_new_question_never_takes_a_published_name(garden, driver):
    label = "Hva vet dere om nærmeste eksisterende offentlige"
    await garden.save(NEW_QUESTION, {"q.label.nb": f"{label} vannledning?"})
    *_, name = fields(driver)
    await garden.save(PUBLISH)
    draft = draft_with(driver, **{name: "Ingenting"})
    await (await garden.form(address(CODE, fjern=f"field.{name}"), "/fjern")).post()
    await garden.save(PUBLISH)
    await garden.save(NEW_QUESTION, {"q.label.nb": f"{label} høyspentkabel?"})
    await garden.save(PUBLISH)
    assert driver.request(RenewDraft(case_id=draft.case_id), FIRM).values == {}


async def test_a_rule_for_a_replaced_choice_is_flagged(garden, driver):
    await garden.save(GROUND, {"q.new_choices": "< 32 mm"})
    await garden.save(PUBLISH)
    terms = {"case_type": CODE, "answers": {"q_grunn": ["32_mm"]}, "to_zone": FALLBACK}
    driver.request(AddCaseRule(kind="routing", name="Finkornet", **terms), ADMINISTRATOR)
    await garden.save(GROUND, {"q.item.sand.nb": "Grus"})
    assert "Finkornet" not in await garden.text(PUBLISH)
    await garden.save(GROUND, go="remove:32_mm")
    await garden.save(GROUND, {"q.new_choices": "> 32 mm"})
    assert "Finkornet</a>: Fordeling av saker" in await garden.text(PUBLISH)
    await garden.save(PUBLISH)
    assert driver.request(ListCaseRules(), ADMINISTRATOR).items[0].faults == ["answer_missing"]


async def test_a_new_unit_is_asked_again_also_in_a_copy_and_after_a_restore(garden, driver):
    await garden.save(PUBLISH)
    draft, kept = draft_with(driver, q_grunn="leire", **{DEPTH: 12}), {"q_grunn": "leire"}
    await garden.save(address(CODE, "/sporsmal", felt=DEPTH), {"q.unit": "cm"})
    await garden.save(GROUND, {"q.label.nb": "grunn?", "q.help.nb": "Se kartet."})
    assert "<ul><li>Dybde på leira</li></ul>" in await garden.text(PUBLISH)
    await garden.save(PUBLISH)
    assert [label["nb"] for label in driver.look(draft).newer.dropped] == ["Dybde på leira"]
    assert driver.request(CreateCase(type=CODE, copy_of=draft.case_id), FIRM).values == kept
    renewed = driver.request(RenewDraft(case_id=draft.case_id), FIRM)
    restore = RestoreDraft(case_id=draft.case_id, version=renewed.version, to=draft.version)
    assert renewed.values == driver.request(restore, FIRM).values == kept


async def test_a_new_unit_is_asked_again_when_another_firm_must_apply(garden, driver):
    await garden.save(PUBLISH)
    shared = {name: value for name, value in COMPLETE["RORM"].items() if name in fields(driver)}
    draft = draft_with(driver, q_grunn="leire", **{DEPTH: 12}, **shared)
    case = driver.request(SubmitCase(case_id=draft.case_id), FIRM)
    await garden.save(address(CODE, "/sporsmal", felt=DEPTH), {"q.unit": "cm"})
    await garden.save(PUBLISH)
    driver.request(SetRules(transfer="new_application"), ADMINISTRATOR)
    know(driver)
    driver.request(transfer(case, confirmations=[]), CASEWORKER)
    [new] = driver.request(ListCases(), PRO).items
    values = driver.look(new, PRO).values
    assert (values["q_grunn"], values.get(DEPTH)) == ("leire", None)
