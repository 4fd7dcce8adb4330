"""Drafts of case types: isolation between utilities, generated codes, conflicts and limits."""

from __future__ import annotations

from datetime import timedelta

import pytest
import yaml

from services.cases.catalogue.codes import code_for
from services.cases.contract.operations.catalogue import GetCaseType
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
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import ADMINISTRATOR, BERGEN, CASEWORKER, TRAINING

ELSEWHERE = ADMINISTRATOR.model_copy(update={"utility": TRAINING})


def _draft(desk: Desk) -> TypeDraft:
    return desk.ask(GetTypeDraft(code="DISP"), ADMINISTRATOR)


def _save(desk: Desk, **changes: object) -> TypeDraft:
    desk.ask(SaveTypeDraft(code="DISP", content=_draft(desk).content | changes), ADMINISTRATOR)
    return _draft(desk)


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


def test_drafts_are_for_the_utilitys_own_administrators(desk: Desk) -> None:
    content = _draft(desk).content | {"title": {"nb": "Regnbed"}}
    codes = [desk.ask(StartTypeDraft(content=content), ADMINISTRATOR).code for _ in range(2)]
    assert codes == ["REGNBED", "REGNBED-A"]
    assert desk.ask(ListTypeDrafts(), ELSEWHERE).items == []
    assert desk.refused(GetCaseType(utility=BERGEN, code="REGNBED")).code == "NoSuchCaseType"
    for request in (
        GetTypeDraft(code="REGNBED"),
        SaveTypeDraft(code="REGNBED", content=content),
        TryTypeDraft(code="REGNBED", answers={}),
        PublishTypeDraft(code="REGNBED"),
        DiscardTypeDraft(code="REGNBED"),
    ):
        assert desk.refused(request, ELSEWHERE).code == "NoSuchCaseType"
        assert desk.refused(request, CASEWORKER).code == "RoleMissing"
    for other in (ListTypeDrafts(), GetSharedParts(), StartTypeDraft(content=content)):
        assert desk.refused(other, CASEWORKER).code == "RoleMissing"


def test_a_stale_save_or_discard_is_refused(desk: Desk) -> None:
    stale, newest = _draft(desk), _save(desk, answer_weeks=5)
    save = SaveTypeDraft(code="DISP", content=stale.content, seen=stale.version)
    for request in (save, DiscardTypeDraft(code="DISP", seen=stale.version)):
        assert desk.refused(request, ADMINISTRATOR).code == "Overtaken"
    desk.ask(DiscardTypeDraft(code="DISP", seen=newest.version), ADMINISTRATOR)
    assert _draft(desk) == stale
    assert desk.recorded("case_type_draft_discarded")[0][2] == {"code": "DISP"}


def test_a_draft_with_errors_is_stored_but_not_published(desk: Desk) -> None:
    draft = _save(desk, summary={"en": "Only English"})
    assert [(each.code, each.place) for each in draft.faults] == [("language_missing", "summary")]
    assert desk.refused(PublishTypeDraft(code="DISP"), ADMINISTRATOR).code == "CaseTypeInvalid"
    for wrong in ({"steps": []}, {"keywords": ["x" * 400_000]}):
        save = SaveTypeDraft(code="DISP", content=draft.content | wrong)
        assert desk.refused(save, ADMINISTRATOR).code == "CaseTypeInvalid"


def test_editing_continues_from_a_scheduled_version(desk: Desk) -> None:
    _save(desk, answer_weeks=5)
    past = PublishTypeDraft(code="DISP", valid_from=clock.now() - timedelta(days=1))
    assert desk.refused(past, ADMINISTRATOR).code == "InstantPassed"
    later = PublishTypeDraft(code="DISP", valid_from=clock.now() + timedelta(days=1))
    assert desk.ask(later, ADMINISTRATOR).state == "scheduled"
    draft = _draft(desk)
    assert (draft.content["answer_weeks"], draft.saved_at, draft.changes) == (5, None, [])


@pytest.mark.parametrize("title", ["= Unntak", "Unntak for {adresse}", "Om {appeal_weeks}"])
def test_text_that_looks_like_a_number_reference_survives_export_and_import(
    desk: Desk, title: str
) -> None:
    draft = _save(desk, title={"nb": title})
    exported = desk.ask(ExportTypeDraft(code=draft.code), ADMINISTRATOR).source
    assert desk.ask(CheckTypeVersion(source=exported), ADMINISTRATOR).faults == []
    desk.ask(PublishTypeDraft(code=draft.code, seen=draft.version), ADMINISTRATOR)
    source = desk.ask(GetTypeSource(code=draft.code), ADMINISTRATOR).source
    assert desk.ask(PublishTypeVersion(source=source), ADMINISTRATOR).title["nb"] == title


def test_yaml_in_bokmal_only_is_published_and_outdates_the_draft(desk: Desk) -> None:
    draft = _save(desk, answer_weeks=5)
    source = yaml.safe_dump(draft.content | {"title": {"nb": "Unntak"}})
    assert desk.ask(CheckTypeVersion(source=source), ADMINISTRATOR).faults == []
    assert desk.ask(PublishTypeVersion(source=source), ADMINISTRATOR).title["en"] == "Unntak"
    assert (draft.outdated, _draft(desk).outdated) == (False, True)
