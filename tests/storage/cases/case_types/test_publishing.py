"""Publishing a case type version: validation, comparison, scheduling and immutability."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest
import yaml

from services.cases.catalogue.files import read_types
from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.drafts import CreateCase, ListDraftVersions, SubmitCase
from services.cases.contract.operations.overview import ListUsualTypes
from services.cases.contract.operations.publishing import (
    CheckTypeVersion,
    GetTypeSource,
    ListTypeVersions,
    PublishTypeVersion,
    RenewDraft,
)
from services.chassis import clock
from tests.storage.cases.driver import OPERATIONS, Driver, reasons
from tests.storage.cases.people import (
    ADMINISTRATOR,
    BERGEN,
    CASEWORKER,
    COLLEAGUE,
    FIRM,
    READER,
    TRAINING,
)
from tests.storage.races import outcome_during
from tests.support.waiting import until

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[4]
SHIPPED: int = next(kind["version"] for kind in read_types() if kind["code"] == "RORM")
ELSEWHERE = ADMINISTRATOR.model_copy(update={"utility": TRAINING})
ASKING = f"""
import sys
from services.cases.case_types.operations.catalogue import get_case_type
from services.cases.catalogue.files import read_types
from services.cases.contract.operations.catalogue import GetCaseType
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor

for _ in sys.stdin:
    with begin(Actor()) as work:
        asked = GetCaseType(utility="{BERGEN}", code="RORM")
        print(get_case_type(asked, work).version, flush=True)
"""


def _source(driver: Driver, code: str = "RORM", **changes: object) -> str:
    """Return the YAML source of the type's next version, with `changes` applied."""
    taken = driver.request(GetTypeSource(code=code), ADMINISTRATOR)
    content = {**yaml.safe_load(taken.source), **changes}
    return yaml.safe_dump(content, allow_unicode=True, sort_keys=False)


def _without(source: str, *fields: str) -> str:
    content = yaml.safe_load(source)
    for step in content["steps"]:
        step["fields"] = [field for field in step["fields"] if field["name"] not in fields]
    return yaml.safe_dump(content, allow_unicode=True, sort_keys=False)


def _version(driver: Driver, utility: str = BERGEN) -> int:
    return driver.request(GetCaseType(utility=utility, code="RORM")).version


def test_a_version_is_published_and_new_cases_begin_with_it(driver: Driver) -> None:
    running = driver.submitted()
    row = driver.request(PublishTypeVersion(source=_source(driver, appeal_weeks=5)), ADMINISTRATOR)
    assert (row.version, row.own, row.state) == (1001, True, "current")
    assert row.published_by == ADMINISTRATOR.name
    assert _version(driver) == 1001
    assert driver.submitted().type_version == 1001
    assert driver.look(running).type_version == SHIPPED, "a running case keeps its own"
    assert driver.request(GetTypeSource(code="RORM"), ADMINISTRATOR).next_version == 1002


def test_version_applies_only_to_its_own_utility(driver: Driver) -> None:
    driver.request(PublishTypeVersion(source=_source(driver)), ADMINISTRATOR)
    assert (_version(driver), _version(driver, TRAINING)) == (1001, SHIPPED)
    hidden = GetCaseType(utility=TRAINING, code="RORM", version=1001)
    assert driver.refused(hidden).code == "NoSuchCaseType"
    listed = driver.request(ListTypeVersions(), ELSEWHERE).items
    assert [row.version for row in listed if row.code == "RORM"] == [SHIPPED]
    theirs = driver.request(GetTypeSource(code="RORM"), ELSEWHERE)
    assert theirs.next_version == 1002, "a number is never given twice"


def test_scheduled_version_takes_effect_at_its_start_time(driver: Driver) -> None:
    begins = clock.now() + timedelta(days=2)
    requested = PublishTypeVersion(source=_source(driver), valid_from=begins)
    assert driver.request(requested, ADMINISTRATOR).state == "scheduled"
    assert _version(driver) == SHIPPED
    states = {
        row.version: row.state
        for row in driver.request(ListTypeVersions(), ADMINISTRATOR).items
        if row.code == "RORM"
    }
    assert states == {1001: "scheduled", SHIPPED: "current"}
    driver.later(days=2, seconds=1)
    assert _version(driver) == 1001
    driver.request(PublishTypeVersion(source=_source(driver)), ADMINISTRATOR)
    listed = driver.request(ListTypeVersions(), ADMINISTRATOR).items
    assert [row.state for row in listed if row.version == 1001] == ["earlier"]


def test_a_new_type_is_added_without_a_deploy(driver: Driver) -> None:
    source = _source(driver, "DISP").replace("code: DISP", "code: NYTYPE", 1)
    report = driver.request(CheckTypeVersion(source=source), ADMINISTRATOR)
    assert (report.faults, report.compared_with, report.changes) == ([], None, [])
    driver.request(PublishTypeVersion(source=source), ADMINISTRATOR)
    codes = [item.code for item in driver.request(ListCaseTypes(utility=BERGEN)).items]
    assert "NYTYPE" in codes
    assert driver.request(CreateCase(type="NYTYPE"), FIRM).type_version == 1001
    [(chain, by, facts)] = driver.recorded("case_type_published")
    assert (chain, by, facts["version"]) == ("case_type:bergen:NYTYPE", "adam", 1001)


def test_impact_of_a_version_is_shown_before_publishing(driver: Driver) -> None:
    driver.draft()
    driver.draft("FORH")
    driver.submitted()
    changed = _without(_source(driver, deadline={"weeks": 6}), "photos")
    report = driver.request(CheckTypeVersion(source=changed), ADMINISTRATOR)
    assert (report.faults, report.version, report.compared_with) == ([], 1001, SHIPPED)
    kinds = {(change.kind, change.field) for change in report.changes}
    assert kinds == {("field_removed", "photos"), ("terms_changed", "deadline")}
    assert report.preview is not None
    assert report.preview.how_long["en"].startswith("Answer within 6 weeks")
    assert report.drafts == 1
    assert _version(driver) == SHIPPED, "nothing was published"


@pytest.mark.parametrize(
    ("spoil", "code"),
    [
        (lambda text: text.replace("type: yes_no", "type: maybe", 1), "wrong_value"),
        (lambda text: text.replace("version: 1001", "version: 9"), "version_reserved"),
        (lambda text: text.replace("work_kind:\n", "no_kind:\n", 1), "no_earlier_field"),
        (lambda text: f"- {text[:4]}", "not_a_mapping"),
        (lambda text: f"{text}\na: {{", "not_yaml"),
    ],
)
def test_invalid_source_is_refused_with_the_error_location(
    driver: Driver, spoil: Callable[[str], str], code: str
) -> None:
    text = spoil(_source(driver))
    faults = driver.request(CheckTypeVersion(source=text), ADMINISTRATOR).faults
    assert code in {fault.code for fault in faults}
    refusal = driver.refused(PublishTypeVersion(source=text), ADMINISTRATOR)
    assert refusal.code == "CaseTypeInvalid"
    assert f"fault_{code}" in {error.code for error in refusal.errors}
    assert {fault["code"] for fault in refusal.facts["faults"]} == {f.code for f in faults}
    assert _version(driver) == SHIPPED


def test_a_published_version_never_changes_and_numbers_only_grow(driver: Driver) -> None:
    first = _source(driver)
    later = first.replace("version: 1001", "version: 1005")
    driver.request(PublishTypeVersion(source=later), ADMINISTRATOR)
    again = driver.refused(PublishTypeVersion(source=later), ADMINISTRATOR)
    assert again.errors[0].code == "fault_version_taken"
    other = later.replace("order: 1\n", "order: 2\n")
    assert driver.refused(PublishTypeVersion(source=other), ADMINISTRATOR).code == "CaseTypeInvalid"
    older = driver.refused(PublishTypeVersion(source=first), ADMINISTRATOR)
    assert older.errors[0].code == "fault_version_not_newer"


def test_only_an_administrator_can_publish_and_not_retroactively(driver: Driver) -> None:
    source = _source(driver)
    for request in (
        ListTypeVersions(),
        GetTypeSource(code="RORM"),
        CheckTypeVersion(source=source),
        PublishTypeVersion(source=source),
    ):
        assert driver.refused(request, CASEWORKER).code == "RoleMissing"
    past = PublishTypeVersion(source=source, valid_from=clock.now() - timedelta(minutes=1))
    refusal = driver.refused(past, ADMINISTRATOR)
    assert (refusal.code, refusal.errors[0].field) == ("InstantPassed", "valid_from")


def test_outdated_draft_shows_the_changes_and_can_be_upgraded(driver: Driver) -> None:
    draft = driver.draft(own_reference="A-1")
    assert draft.newer is None
    driver.request(
        PublishTypeVersion(source=_without(_source(driver), "own_reference")), ADMINISTRATOR
    )
    reported = driver.look(draft, COLLEAGUE).newer
    assert reported is not None
    assert (reported.version, [change.kind for change in reported.changes]) == (
        1001,
        ["field_removed"],
    )
    assert [label["nb"] for label in reported.dropped] == ["Deres referanse"]
    assert driver.refused(RenewDraft(case_id=draft.case_id), READER).code == "RoleMissing"
    stale = RenewDraft(case_id=draft.case_id, version=draft.version - 1)
    assert driver.refused(stale, FIRM).code == "StaleVersion"
    renewed = driver.request(RenewDraft(case_id=draft.case_id, version=draft.version), FIRM)
    assert (renewed.type_version, renewed.newer) == (1001, None)
    assert "own_reference" not in renewed.values
    renewal = {"before": draft.type_version, "after": 1001, "dropped": ["own_reference"]}
    assert driver.noted(draft, "renew") == [renewal]
    assert renewed.values["description"] == draft.values["description"]
    kept = driver.request(ListDraftVersions(case_id=draft.case_id), FIRM).items
    assert kept, "what was dropped can be found again"
    assert driver.request(SubmitCase(case_id=draft.case_id), FIRM).status == "received"
    assert driver.refused(RenewDraft(case_id=draft.case_id), FIRM).code == "ActionNotOpen"


@pytest.mark.parametrize(
    "changes", [{"appeal_weeks": 6}, {"professions": ["rorlegger", "entreprenor"]}]
)
def test_draft_must_be_upgraded_before_submission_if_the_rules_changed(
    driver: Driver, changes: dict[str, object]
) -> None:
    running, draft = driver.submitted(), driver.draft()
    driver.request(PublishTypeVersion(source=_source(driver, **changes)), ADMINISTRATOR)
    reported = driver.look(draft)
    assert reported.newer is not None
    assert reported.newer.binding
    assert reasons(reported)["submit"] == "draft_outdated"
    refusal = driver.refused(SubmitCase(case_id=draft.case_id), FIRM)
    assert (refusal.code, refusal.facts) == ("DraftOutdated", {"version": 1001})
    driver.request(RenewDraft(case_id=draft.case_id), FIRM)
    sent = driver.request(SubmitCase(case_id=draft.case_id), FIRM)
    assert (sent.status, sent.type_version, sent.newer) == ("received", 1001, None)
    assert driver.look(running).type_version == SHIPPED, "what was sent in keeps its own"


def test_draft_keeps_its_version_if_only_labels_changed(driver: Driver) -> None:
    draft = driver.draft()
    words = {"nb": "Rørleggermelding 2", "nn": "Røyrleggjarmelding 2", "en": "Plumbing notice 2"}
    source = _source(driver, title=words, keywords=["lekk"])
    driver.request(PublishTypeVersion(source=source), ADMINISTRATOR)
    reported = driver.look(draft)
    assert reported.newer is not None
    assert not reported.newer.binding
    sent = driver.request(SubmitCase(case_id=draft.case_id), FIRM)
    assert (sent.status, sent.type_version, sent.newer) == ("received", SHIPPED, None)


def test_scheduled_version_does_not_block_a_draft(driver: Driver) -> None:
    draft = driver.draft()
    begins = clock.now() + timedelta(days=2)
    requested = PublishTypeVersion(source=_source(driver, appeal_weeks=6), valid_from=begins)
    driver.request(requested, ADMINISTRATOR)
    assert reasons(driver.look(draft))["submit"] is None
    driver.later(days=2, seconds=1)
    assert driver.refused(SubmitCase(case_id=draft.case_id), FIRM).code == "DraftOutdated"


def test_another_process_uses_the_new_version_without_a_restart(driver: Driver) -> None:
    with subprocess.Popen(
        [sys.executable, "-W", "ignore", "-c", ASKING],
        cwd=ROOT,
        env=os.environ,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        bufsize=1,
    ) as other:
        assert _asked(other) == SHIPPED
        driver.request(PublishTypeVersion(source=_source(driver)), ADMINISTRATOR)
        until(lambda: _asked(other) == 1001, what="the new version, within a second")


def _asked(other: subprocess.Popen[str]) -> int:
    """Return the current version according to the other process."""
    assert other.stdin is not None
    assert other.stdout is not None
    other.stdin.write("which?\n")
    other.stdin.flush()
    return int(other.stdout.readline())


def test_own_versions_are_counted_from_one_in_each_utility(driver: Driver) -> None:
    driver.request(PublishTypeVersion(source=_source(driver)), ELSEWHERE)
    assert driver.request(CheckTypeVersion(source=_source(driver)), ADMINISTRATOR).edition == 1
    rows = [
        driver.request(PublishTypeVersion(source=_source(driver)), ADMINISTRATOR) for _ in range(2)
    ]
    assert [(row.version, row.edition) for row in rows] == [(1002, 1), (1003, 2)]


def test_higher_numbers_of_other_types_and_utilities_do_not_block_a_version(driver):
    source = _source(driver, "DISP")
    for code, version, actor in (
        ("DISP", 1009, ELSEWHERE),
        ("LAV", 1001, ADMINISTRATOR),
        ("HOY", 1009, ADMINISTRATOR),
        ("DISP", 1005, ADMINISTRATOR),
    ):
        text = source.replace("code: DISP", f"code: {code}").replace(
            "version: 1001", f"version: {version}"
        )
        assert driver.request(PublishTypeVersion(source=text), actor).edition == 1


def test_a_number_that_another_utility_is_publishing_is_refused(driver):
    publish = PublishTypeVersion(source=_source(driver, "DISP"))
    first = partial(OPERATIONS[publish.operation()], publish)
    assert (
        outcome_during(first, ELSEWHERE, lambda: driver.request(publish, ADMINISTRATOR))
        == "CaseTypeInvalid"
    )
    assert [each["kind"] for each in driver.published("reference_data_changed")] == ["case_types"]


def test_a_type_is_not_among_the_usual_ones_once_it_has_closed(driver: Driver) -> None:
    source = _source(driver, closes_at=(clock.now() + timedelta(days=1)).isoformat())
    driver.request(PublishTypeVersion(source=source), ADMINISTRATOR)
    assert "RORM" in [each.code for each in driver.request(ListUsualTypes(), FIRM).items]
    driver.later(days=2)
    assert "RORM" not in [each.code for each in driver.request(ListUsualTypes(), FIRM).items]
