"""Drafts of case types: isolation between utilities, generated codes, conflicts and limits."""

from __future__ import annotations

from datetime import timedelta

import pytest
import yaml

from services.cases.catalogue.codes import code_for
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.drafts import CreateCase
from services.cases.contract.operations.publishing import (
    CheckTypeVersion,
    GetTypeSource,
    PublishTypeVersion,
)
from services.cases.contract.operations.type_drafts import (
    DiscardTypeDraft,
    ExportTypeDraft,
    GetSharedParts,
    GetTypeDraft,
    ListTypeDrafts,
    PublishTypeDraft,
    SaveTypeDraft,
    StartTypeDraft,
    TryTypeDraft,
)
from services.cases.contract.types.type_drafts import TypeDraft
from services.chassis import clock
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR, BERGEN, CASEWORKER, FIRM, TRAINING

ELSEWHERE = ADMINISTRATOR.model_copy(update={"utility": TRAINING})


def _draft(driver: Driver) -> TypeDraft:
    return driver.request(GetTypeDraft(code="DISP"), ADMINISTRATOR)


def _save(driver: Driver, **changes: object) -> TypeDraft:
    driver.request(
        SaveTypeDraft(code="DISP", content=_draft(driver).content | changes), ADMINISTRATOR
    )
    return _draft(driver)


@pytest.mark.parametrize(
    ("title", "code"),
    [
        ("Søknad om påkobling", "PAKOBLING"),
        ("Rorm", "RORM-B"),
        ("2026", "SAK"),
        ("Særlig lang tittel på skjema", "SAERLIG-LANG-TIT"),
    ],
)
def test_a_code_is_derived_from_the_title(title: str, code: str) -> None:
    assert code_for(title, {"RORM", "RORM-A"}) == code


def test_drafts_are_for_the_utilitys_own_administrators(driver: Driver) -> None:
    content = _draft(driver).content | {"title": {"nb": "Regnbed"}}
    codes = [driver.request(StartTypeDraft(content=content), ADMINISTRATOR).code for _ in range(2)]
    assert codes == ["REGNBED", "REGNBED-A"]
    assert driver.request(ListTypeDrafts(), ELSEWHERE).items == []
    assert driver.refused(GetCaseType(utility=BERGEN, code="REGNBED")).code == "NoSuchCaseType"
    for request in (
        GetTypeDraft(code="REGNBED"),
        SaveTypeDraft(code="REGNBED", content=content),
        TryTypeDraft(code="REGNBED", answers={}),
        PublishTypeDraft(code="REGNBED"),
        DiscardTypeDraft(code="REGNBED"),
    ):
        assert driver.refused(request, ELSEWHERE).code == "NoSuchCaseType"
        assert driver.refused(request, CASEWORKER).code == "RoleMissing"
    for other in (ListTypeDrafts(), GetSharedParts(), StartTypeDraft(content=content)):
        assert driver.refused(other, CASEWORKER).code == "RoleMissing"


def test_a_stale_save_or_discard_is_refused(driver: Driver) -> None:
    stale, newest = _draft(driver), _save(driver, answer_weeks=5)
    save = SaveTypeDraft(code="DISP", content=stale.content, seen=stale.version)
    for request in (save, DiscardTypeDraft(code="DISP", seen=stale.version)):
        assert driver.refused(request, ADMINISTRATOR).code == "Overtaken"
    driver.request(DiscardTypeDraft(code="DISP", seen=newest.version), ADMINISTRATOR)
    assert _draft(driver) == stale
    assert driver.recorded("case_type_draft_discarded")[0][2] == {"code": "DISP"}


def test_a_draft_with_errors_is_stored_but_not_published(driver: Driver) -> None:
    draft = _save(driver, summary={"en": "Only English"})
    assert [(each.code, each.place) for each in draft.faults] == [("language_missing", "summary")]
    assert driver.refused(PublishTypeDraft(code="DISP"), ADMINISTRATOR).code == "CaseTypeInvalid"
    for wrong in ({"steps": []}, {"keywords": ["x" * 400_000]}):
        save = SaveTypeDraft(code="DISP", content=draft.content | wrong)
        assert driver.refused(save, ADMINISTRATOR).code == "CaseTypeInvalid"


def test_editing_continues_from_a_scheduled_version(driver: Driver) -> None:
    _save(driver, answer_weeks=5)
    past = PublishTypeDraft(code="DISP", valid_from=clock.now() - timedelta(days=1))
    assert driver.refused(past, ADMINISTRATOR).code == "InstantPassed"
    later = PublishTypeDraft(code="DISP", valid_from=clock.now() + timedelta(days=1))
    assert driver.request(later, ADMINISTRATOR).state == "scheduled"
    draft = _draft(driver)
    assert (draft.content["answer_weeks"], draft.saved_at, draft.changes) == (5, None, [])


@pytest.mark.parametrize("title", ["= Unntak", "Unntak for {adresse}", "Om {appeal_weeks}"])
def test_text_that_looks_like_a_number_reference_survives_export_and_import(
    driver: Driver, title: str
) -> None:
    draft = _save(driver, title={"nb": title})
    exported = driver.request(ExportTypeDraft(code=draft.code), ADMINISTRATOR).source
    assert driver.request(CheckTypeVersion(source=exported), ADMINISTRATOR).faults == []
    driver.request(PublishTypeDraft(code=draft.code, seen=draft.version), ADMINISTRATOR)
    source = driver.request(GetTypeSource(code=draft.code), ADMINISTRATOR).source
    assert driver.request(PublishTypeVersion(source=source), ADMINISTRATOR).title["nb"] == title


def test_yaml_in_bokmal_only_is_published_and_outdates_the_draft(driver: Driver) -> None:
    draft = _save(driver, answer_weeks=5)
    source = yaml.safe_dump(draft.content | {"title": {"nb": "Unntak"}})
    assert driver.request(CheckTypeVersion(source=source), ADMINISTRATOR).faults == []
    assert driver.request(PublishTypeVersion(source=source), ADMINISTRATOR).title["en"] == "Unntak"
    assert (draft.outdated, _draft(driver).outdated) == (False, True)


def test_a_type_without_a_draft_cannot_be_published_and_an_unknown_version_not_read(driver):
    for request in (
        PublishTypeDraft(code="DISP"),
        GetCaseType(utility=BERGEN, code="DISP", version=999),
    ):
        assert driver.refused(request, ADMINISTRATOR).code == "NoSuchCaseType"


def test_only_the_utilitys_unsubmitted_cases_of_the_type_are_counted_as_drafts(driver):
    driver.submitted()
    for code, utility in (("DISP", BERGEN), ("RORM", TRAINING), *[("RORM", BERGEN)] * 2):
        driver.request(CreateCase(type=code), FIRM.model_copy(update={"utility": utility}))
    assert driver.request(GetTypeDraft(code="RORM"), ADMINISTRATOR).drafts == 2
