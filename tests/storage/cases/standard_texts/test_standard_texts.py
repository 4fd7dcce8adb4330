"""A utility's standard texts and review checklists, and how they read in a case."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.catalogue.standard_texts import applies_to, shipped_texts
from services.cases.contract.operations.deficiencies import PrepareFromChecklist, SendLetter
from services.cases.contract.operations.standard_texts import (
    AddStandardText,
    ChangeStandardText,
    GetCaseTexts,
    GetStandardText,
    ListStandardTexts,
    RestoreStandardText,
    RetireStandardText,
    TextContent,
)
from services.cases.contract.text_errors import LegalBasisNeeded, StandardTextNotFound
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.standard_texts import CaseTexts, StandardTextView
from services.cases.standard_texts.rules import ensure_valid
from services.chassis.i18n import LANGUAGES
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import know
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, OTHER_STAFF


def addition(text: str = "Tekst", **fields: Any) -> AddStandardText:
    content = {"kind": "reason", "title": {"nb": "Egen"}, "text": {"nb": text}}
    return AddStandardText.model_validate(content | fields)


def change(text: StandardTextView, /, **fields: Any) -> ChangeStandardText:
    content = text.model_dump(include={"text_id", *TextContent.model_fields})
    return ChangeStandardText.model_validate({**content, "seen": text.version, **fields})


def texts_of(driver: Driver, case: CaseView) -> CaseTexts:
    return driver.request(GetCaseTexts(case_id=case.case_id), CASEWORKER)


def points_of(driver: Driver, case: CaseView) -> list[str]:
    return [point.text_id for point in texts_of(driver, case).checklist]


def test_the_starting_set_is_valid_and_covers_every_shipped_type() -> None:
    types = {source["code"]: CaseType(source) for source in read_types()}
    for text in shipped_texts().values():
        ensure_valid(text, types)
        assert text.types == sorted(text.types), "saving it unchanged would mark it as edited"
        TextContent.model_validate(text.model_dump(include=set(TextContent.model_fields)))
        assert set(text.title) == set(text.text) == set(LANGUAGES), text.text_id
        assert all(applies_to(text, types[code]) for code in text.types), text.text_id
    for code, case_type in types.items():
        offered = [text for text in shipped_texts().values() if applies_to(text, case_type)]
        assert len({text.kind for text in offered}) == 4, code
        assert any(text.in_checklist for text in offered), code


def test_placeholders_are_replaced_once_and_never_evaluated(driver: Driver) -> None:
    case = driver.assigned(description="{foretak} {{ 7*7 }}")
    text = "{saksnummer}, {foretak}: {svar.description} {svar.old_meter_number} {% raw 5 %"
    added = driver.request(addition(text, types=["RORM"]), ADMINISTRATOR)
    filled = {each.text_id: each.text for each in texts_of(driver, case).reasons}[added.text_id]
    assert (
        filled
        == f"{case.number}, Muffe Rør AS: {{foretak}} {{{{ 7*7 }}}} (ikke oppgitt) {{% raw 5 %"
    )


@pytest.mark.parametrize(
    "name", ["{firma}", "{foretak.__class__}", "{svar.nothing}", "{svar.sketch}", "{}", "{sketch}"]
)
def test_an_unknown_placeholder_is_refused_by_name(driver: Driver, name: str) -> None:
    [error] = driver.refused(addition(f"Hei {name}", types=["RORM"]), ADMINISTRATOR).errors
    assert (error.field, error.code, error.facts) == (
        "text.nb",
        "unknown_placeholder",
        {"name": name},
    )


def test_an_unknown_type_or_question_is_refused_by_name(driver: Driver) -> None:
    wrong = addition(kind="deficiency_item", types=["RORM", "NOPE"], target="profiles")
    errors = driver.refused(wrong, ADMINISTRATOR).errors
    assert [(each.field, each.facts["name"]) for each in errors] == [
        ("types", "NOPE"),
        ("target", "profiles"),
    ]


def test_texts_are_in_the_firms_language_or_else_in_bokmal(driver: Driver) -> None:
    case = driver.assigned()
    know(driver, FIRM.firm_id, FIRM.firm_orgnr, name=FIRM.firm_name, language="nn")
    driver.request(addition("Bare bokmål"), ADMINISTRATOR)
    reasons = texts_of(driver, case).reasons
    assert "frå Muffe Rør AS" in reasons[0].text
    assert reasons[-1].text == "Bare bokmål"


def test_only_questions_that_the_firm_was_shown_are_offered(driver: Driver) -> None:
    repair, meter = driver.assigned(), driver.assigned("VMAL")
    assert "item-new-meter" in points_of(driver, meter)
    assert "item-new-meter" not in points_of(driver, repair)
    assert "new_meter_number" not in texts_of(driver, repair).answer_items


def test_an_edit_changes_only_this_utilitys_text(driver: Driver) -> None:
    read = GetStandardText(text_id="item-sketch")
    shipped = driver.request(read, CASEWORKER)
    edit = change(shipped, text={"nb": "Tegn bedre"})
    assert driver.refused(edit, CASEWORKER).code == "RoleMissing"
    assert driver.request(edit, ADMINISTRATOR).origin == "edited"
    assert "Tegn bedre" in [
        point.item.text for point in texts_of(driver, driver.assigned()).checklist
    ]
    assert driver.request(read, OTHER_STAFF) == shipped
    assert driver.refused(edit, ADMINISTRATOR).code == "Overtaken"
    assert driver.recorded("standard_text_changed")[0][2]["before"] == shipped.text["nb"]


def test_an_own_text_belongs_to_its_utility_and_types(driver: Driver) -> None:
    own = driver.request(addition(types=["SAN"]), ADMINISTRATOR)
    assert own in driver.request(ListStandardTexts(type="SAN", kind="reason"), CASEWORKER).items
    assert own not in driver.request(ListStandardTexts(type="RORM"), CASEWORKER).items
    assert own not in driver.request(ListStandardTexts(), OTHER_STAFF).items
    refusal = driver.refused(GetStandardText(text_id=own.text_id), OTHER_STAFF)
    assert isinstance(refusal, StandardTextNotFound)


def test_a_retired_text_is_not_offered_until_it_is_restored(driver: Driver) -> None:
    case = driver.assigned()
    driver.request(RetireStandardText(text_id="item-sketch"), ADMINISTRATOR)
    assert "item-sketch" not in points_of(driver, case)
    assert (
        driver.request(RestoreStandardText(text_id="item-sketch"), ADMINISTRATOR).origin
        == "shipped"
    )
    assert "item-sketch" in points_of(driver, case)


def test_a_general_default_legal_basis_always_exists(driver: Driver) -> None:
    general = driver.request(GetStandardText(text_id="basis-terms"), CASEWORKER)
    retire = RetireStandardText(text_id=general.text_id)
    for request in (retire, change(general, prefilled=False), change(general, types=["SAN"])):
        assert isinstance(driver.refused(request, ADMINISTRATOR), LegalBasisNeeded)
    driver.request(addition("Våre vilkår", kind="legal_basis", prefilled=True), ADMINISTRATOR)
    driver.request(retire, ADMINISTRATOR)
    assert driver.decided().decision.legal_basis == "Våre vilkår"


def test_failed_checklist_points_become_the_letter(driver: Driver) -> None:
    case_id = driver.assigned().case_id
    for failed in (["item-sketch"], ["item-sketch", "item-property"]):
        driver.request(PrepareFromChecklist(case_id=case_id, point_ids=failed), CASEWORKER)
    unknown = PrepareFromChecklist(case_id=case_id, point_ids=["item-profiles"])
    assert driver.refused(unknown, CASEWORKER).errors[0].facts == {"name": "item-profiles"}
    [letter] = driver.request(SendLetter(case_id=case_id), CASEWORKER).deficiencies
    assert [(item.code, item.target) for item in letter.items] == [
        ("replace_document", "sketch"),
        ("correct_field", "properties"),
    ]
