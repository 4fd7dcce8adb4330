"""Drafts: autosave, concurrent tabs and input validation."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.operations.drafts import (
    CheckCase,
    CreateCase,
    DeleteDraft,
    RestoreDraft,
    SaveForm,
    SubmitCase,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.forms import CheckView
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, COLLEAGUE, FIRM, READER


def _save(case: CaseView, **values: Any) -> SaveForm:
    return SaveForm(case_id=case.case_id, version=case.version, values=values)


def test_colleague_can_find_a_draft(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM", title="Lekkasje"), FIRM)
    driver.request(_save(case, properties=[PROPERTY], description="Reparasjon"), FIRM)
    listed = driver.request(ListCases(status=["draft"]), COLLEAGUE).items
    assert [(row.title, row.place) for row in listed] == [("Lekkasje", "Storgata 1")]
    found = driver.look(case, COLLEAGUE)
    assert found.values["description"] == "Reparasjon"
    assert found.properties[0].key == "4601-164/123/0/0"
    assert driver.request(ListCases(), CASEWORKER).items == [], "a draft is the firm's own"
    assert [each["case_id"] for each in driver.published("case_created")] == [case.case_id]


def test_a_submitted_case_cannot_be_saved_or_deleted(driver):
    case = driver.submitted()
    for change in (_save(case, description="Noe annet"), DeleteDraft(case_id=case.case_id)):
        assert driver.refused(change, FIRM).code == "ActionNotOpen"
    assert driver.look(case).values == case.values


def test_save_from_a_stale_tab_is_refused(driver: Driver) -> None:
    seen_by_both = driver.request(CreateCase(type="RORM"), FIRM)
    unsaved = driver.refused(_save(seen_by_both).model_copy(update={"version": 9}), FIRM)
    assert (unsaved.code, unsaved.facts) == ("StaleVersion", {"version": seen_by_both.version})
    first = driver.request(_save(seen_by_both, description="Fra den ene fanen"), FIRM)
    refusal = driver.refused(_save(seen_by_both, description="Fra den andre"), FIRM)
    assert refusal.code == "StaleVersion"
    assert (refusal.facts["version"], refusal.facts["by"]) == (first.version, "Nora Muffe")
    assert driver.look(first).values["description"] == "Fra den ene fanen"
    driver.request(_save(first, description="Etter omlasting"), FIRM)


def test_save_merges_values_and_none_removes_one(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    case = driver.request(_save(case, description="En", own_reference="A-1"), FIRM)
    case = driver.request(_save(case, description="To"), FIRM)
    assert case.values == {
        "responsible_name": FIRM.name,
        "description": "To",
        "own_reference": "A-1",
    }
    case = driver.request(_save(case, own_reference=None, description=""), FIRM)
    assert case.values == {"responsible_name": FIRM.name}


def test_the_title_may_change_alone(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    request = SaveForm(case_id=case.case_id, version=case.version, values={}, title="Ny tittel")
    assert driver.request(request, FIRM).title == "Ny tittel"


@pytest.mark.parametrize(
    ("values", "field", "code"),
    [
        ({"finnes_ikke": 1}, "finnes_ikke", "unknown_field"),
        ({"planned_start": 20260230}, "planned_start", "date_invalid"),
        (
            {"properties": [{"kommunenr": "4601", "gnr": 0, "bnr": 1}]},
            "properties.0.gnr",
            "too_low",
        ),
        ({"pipe_map": "20260230"}, "pipe_map", "wrong_type"),
    ],
)
def test_malformed_value_is_refused_by_field_name_and_not_echoed(
    driver: Driver, values: dict[str, Any], field: str, code: str
) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    refusal = driver.refused(_save(case, **values), FIRM)
    assert refusal.code == "InvalidForm"
    assert [(error.field, error.code) for error in refusal.errors] == [(field, code)]
    assert "20260230" not in str(refusal.on_the_wire())


def test_incomplete_or_invalid_input_is_stored_as_typed_until_submission(driver: Driver) -> None:
    typed = {"properties": [{"address": "Storgata 5"}], "planned_start": "30.02.2026"}
    case = driver.draft(**typed)
    found = driver.look(case, COLLEAGUE)
    assert found.unfinished == typed
    assert found.values.keys().isdisjoint(typed)
    assert [(each.field, each.code, each.step) for each in _check(driver, case).problems] == [
        ("properties.0.kommunenr", "required", "property"),
        ("properties.0.gnr", "required", "property"),
        ("properties.0.bnr", "required", "property"),
        ("planned_start", "date_invalid", "work"),
    ]
    assert driver.refused(SubmitCase(case_id=case.case_id), FIRM).code == "FormIncomplete"
    right = driver.request(_save(case, properties=[PROPERTY], planned_start="2026-12-01"), FIRM)
    assert (right.unfinished, right.place) == ({}, "Storgata 1")
    earlier = RestoreDraft(case_id=case.case_id, version=right.version, to=case.version)
    restored = driver.request(earlier, FIRM)
    assert restored.unfinished == typed
    again = _save(restored, properties=[PROPERTY], planned_start=None)
    assert driver.request(again, FIRM).unfinished == {}


def _check(driver: Driver, case: CaseView) -> CheckView:
    return driver.request(CheckCase(case_id=case.case_id), FIRM)


def test_nothing_is_saved_after_submit(driver: Driver) -> None:
    case = driver.submitted()
    refusal = driver.refused(_save(case, description="Ny"), FIRM)
    assert (refusal.code, refusal.facts["status"]) == ("ActionNotOpen", "received")


def test_reader_can_read_but_not_create_or_save_a_draft(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    assert driver.look(case, READER).case_id == case.case_id
    for request in (CreateCase(type="RORM"), _save(case, description="x")):
        assert driver.refused(request, READER).code == "RoleMissing"


def test_only_professions_of_the_type_may_draft_it(driver: Driver) -> None:
    digger = FIRM.model_copy(update={"professions": frozenset({"entreprenor"})})
    refusal = driver.refused(CreateCase(type="RORM"), digger)
    assert (refusal.code, refusal.facts) == ("NotForYourProfession", {"professions": ["rorlegger"]})
    assert driver.request(CreateCase(type="FORH"), digger).status == "draft"


def test_unknown_type_is_refused(driver: Driver) -> None:
    assert driver.refused(CreateCase(type="NOPE"), FIRM).code == "NoSuchCaseType"
