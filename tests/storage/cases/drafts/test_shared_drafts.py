"""Concurrent editing of a draft, and its version history."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.drafts import (
    CompareDraft,
    CreateCase,
    ListDraftVersions,
    RestoreDraft,
    SaveForm,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.drafts import DraftComparison
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import COLLEAGUE, FIRM, READER, STRANGER


def _save(driver: Driver, case: CaseView, actor: Actor = FIRM, **values: Any) -> CaseView:
    request = SaveForm(case_id=case.case_id, version=case.version, values=values)
    return driver.request(request, actor)


def _compare(driver: Driver, case: CaseView, **values: Any) -> DraftComparison:
    request = CompareDraft(case_id=case.case_id, version=case.version, values=values)
    return driver.request(request, FIRM)


def test_edits_to_different_fields_are_merged(driver: Driver) -> None:
    parted = _save(driver, driver.request(CreateCase(type="RORM"), FIRM), description="Felles")
    _save(driver, parted, COLLEAGUE, own_reference="Odd 1")
    found = _compare(driver, parted, description="Mitt", own_reference=None)
    assert (found.mine, found.conflicts, found.theirs) == (
        {"description": "Mitt"},
        [],
        ["own_reference"],
    )
    assert found.edited is not None
    assert found.edited.by.name == COLLEAGUE.name
    request = SaveForm(case_id=parted.case_id, version=found.version, values=found.mine)
    assert driver.request(request, FIRM).values == {
        "responsible_name": FIRM.name,
        "description": "Mitt",
        "own_reference": "Odd 1",
    }


def test_edits_to_the_same_field_conflict(driver: Driver) -> None:
    parted = _save(driver, driver.request(CreateCase(type="RORM"), FIRM), description="Felles")
    _save(driver, parted, COLLEAGUE, description="Odds")
    found = _compare(driver, parted, description="Mitt", pipe_dimension="32")
    assert found.mine == {"pipe_dimension": 32.0}
    (conflict,) = found.conflicts
    assert (conflict.field, conflict.mine, conflict.theirs) == ("description", "Mitt", "Odds")
    assert conflict.by.name == COLLEAGUE.name
    assert driver.look(parted).values["description"] == "Odds", "nothing is changed by looking"


def test_a_page_is_never_in_conflict_with_itself(driver: Driver) -> None:
    """A browser tab's last save may have succeeded although its response was lost."""
    parted = driver.request(CreateCase(type="RORM"), FIRM)
    own = SaveForm(
        case_id=parted.case_id, version=parted.version, values={"description": "Mitt"}, page="a"
    )
    driver.request(own, FIRM)
    requested = {
        "case_id": parted.case_id,
        "version": parted.version,
        "values": {"description": "Mer"},
    }
    found = driver.request(CompareDraft.model_validate({**requested, "page": "a"}), FIRM)
    assert (found.mine, found.conflicts, found.theirs) == ({"description": "Mer"}, [], [])
    for page in ("b", ""):
        found = driver.request(CompareDraft.model_validate({**requested, "page": page}), FIRM)
        assert [each.field for each in found.conflicts] == ["description"], page


def test_comparison_and_versions_are_restricted_to_the_firm(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    for request in (
        CompareDraft(case_id=case.case_id, version=1, values={}),
        ListDraftVersions(case_id=case.case_id),
        RestoreDraft(case_id=case.case_id, version=case.version, to=1),
    ):
        assert driver.refused(request, STRANGER).code == "CaseNotFound"
    restore = RestoreDraft(case_id=case.case_id, version=case.version, to=1)
    assert driver.refused(restore, READER).code == "RoleMissing"


def test_any_version_can_be_restored_and_a_restore_can_be_undone(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    first = _save(driver, case, description="Først", own_reference="A")
    driver.later(minutes=11)
    second = _save(driver, first, COLLEAGUE, description="Så", own_reference=None)
    driver.later(seconds=20)
    third = _save(driver, second, COLLEAGUE, description="Til slutt")
    _save(driver, driver.request(CreateCase(type="RORM"), FIRM), description="En annen sak")
    versions = driver.request(ListDraftVersions(case_id=case.case_id), FIRM).items
    assert [(each.version, each.edited.by.name, each.fields) for each in versions] == [
        (third.version, COLLEAGUE.name, ["description", "own_reference"]),
        (first.version, FIRM.name, ["description", "own_reference"]),
    ]
    restored = driver.request(
        RestoreDraft(case_id=case.case_id, version=third.version, to=first.version), FIRM
    )
    assert restored.values == {
        "responsible_name": FIRM.name,
        "description": "Først",
        "own_reference": "A",
    }
    again = RestoreDraft(case_id=case.case_id, version=restored.version, to=third.version)
    assert driver.request(again, FIRM).values == {
        "responsible_name": FIRM.name,
        "description": "Til slutt",
    }


def test_restore_of_an_unknown_version_or_from_a_stale_page_is_refused(driver: Driver) -> None:
    case = _save(driver, driver.request(CreateCase(type="RORM"), FIRM), description="x")
    unknown = RestoreDraft(case_id=case.case_id, version=case.version, to=99)
    assert driver.refused(unknown, FIRM).code == "NoSuchVersion"
    old = RestoreDraft(case_id=case.case_id, version=case.version - 1, to=case.version)
    assert driver.refused(old, FIRM).code == "StaleVersion"


def test_draft_list_shows_who_edited_last(driver: Driver) -> None:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    assert driver.request(ListCases(status=["draft"]), FIRM).items[0].edited is None
    _save(driver, case, COLLEAGUE, description="x")
    edited = driver.request(ListCases(status=["draft"]), FIRM).items[0].edited
    assert edited is not None
    assert edited.by.name == COLLEAGUE.name


def test_draft_versions_are_unavailable_after_submission(driver: Driver) -> None:
    case = driver.submitted()
    for request in (
        ListDraftVersions(case_id=case.case_id),
        CompareDraft(case_id=case.case_id, version=1, values={}),
    ):
        assert driver.refused(request, FIRM).code == "ActionNotOpen"
