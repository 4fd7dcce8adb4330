"""The jobs that a phone stores, and the photos taken of them."""

from __future__ import annotations

from services.cases.contract.operations.completion import CheckItem
from services.cases.contract.operations.drafts import SaveForm, WithdrawCase
from services.cases.contract.operations.endings import ReportStart
from services.cases.contract.operations.files import AttachFile
from services.cases.contract.operations.jobs import ListJobs
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, COLLEAGUE, FIRM, READER, STRANGER


def targets(driver: Driver, actor: Actor = FIRM) -> dict[str, list[tuple[str, str]]]:
    """Return the photo targets of each job by case id, in the list's order."""
    return {
        job.case.case_id: [(each.into, each.name) for each in job.photos]
        for job in driver.request(ListJobs(), actor).items
    }


def test_each_open_job_has_a_place_for_photos(driver: Driver, approved: CaseView) -> None:
    draft, waiting, ended = driver.draft(), driver.submitted(), driver.submitted()
    driver.request(WithdrawCase(case_id=ended.case_id), FIRM)
    assert targets(driver) == {
        approved.case_id: [("checklist", "trench_photos")],
        draft.case_id: [("draft", "photos")],
        waiting.case_id: [("message", "")],
    }
    assert targets(driver, STRANGER) == {}
    assert list(targets(driver, READER).values()) == [[], [], []]
    field_worker = FIRM.model_copy(update={"roles": frozenset({"field_worker"})})
    assert targets(driver, field_worker) == {**targets(driver), draft.case_id: []}


def test_own_jobs_come_before_newer_ones_of_colleagues(driver: Driver) -> None:
    own = driver.draft()
    driver.later(hours=1)
    as_fitter = driver.draft(actor=COLLEAGUE, responsible_name=FIRM.name.upper())
    driver.later(hours=1)
    newest = driver.draft(actor=COLLEAGUE, responsible_name="Mons Montør")
    assert list(targets(driver)) == [as_fitter.case_id, own.case_id, newest.case_id]
    [first] = driver.request(ListJobs(limit=1), FIRM).items
    assert first.case.case_id == as_fitter.case_id


def test_approved_jobs_come_first_however_old_and_started_ones_lead(driver: Driver) -> None:
    started = driver.request(ReportStart(case_id=driver.decided("RORM", "approved").case_id), FIRM)
    driver.later(hours=1)
    approved = driver.decided("RORM", "approved")
    driver.later(hours=1)
    expected = [each.case_id for each in (started, approved, driver.draft())]
    for limit in (1, 30):
        jobs = driver.request(ListJobs(limit=limit, approved=9), FIRM).items
        assert [job.case.case_id for job in jobs] == expected
    assert driver.request(ListJobs(approved=9), STRANGER).items == []
    assert [x.case_id for x in driver.request(ListCases(started=True), FIRM).items] == expected[:1]


def test_attached_file_joins_what_others_saved_meanwhile(driver: Driver) -> None:
    draft = driver.draft()
    first, second = (driver.uploaded(draft, name, "FOTO") for name in ("a.jpg", "b.jpg"))
    values = {"photos": [first], "planned_start": "i morgen"}
    driver.request(SaveForm(case_id=draft.case_id, version=draft.version, values=values), COLLEAGUE)
    for _ in range(2):
        driver.request(AttachFile(case_id=draft.case_id, field="photos", document_id=second), FIRM)
    saved = driver.look(draft)
    assert saved.values["photos"] == [first, second]
    assert saved.unfinished == {"planned_start": "i morgen"}


def test_file_is_attached_only_to_an_attachment_field_of_an_own_draft(driver: Driver) -> None:
    draft, sent = driver.draft(), driver.submitted()

    def refusal(case: CaseView, field: str, actor: Actor = FIRM) -> str:
        requested = AttachFile(case_id=case.case_id, field=field, document_id="photo")
        return type(driver.refused(requested, actor)).__name__

    assert refusal(draft, "description") == "InvalidForm"
    assert refusal(draft, "photos", STRANGER) == "CaseNotFound"
    assert refusal(draft, "photos", READER) == "RoleMissing"
    assert refusal(sent, "photos") == "ActionNotOpen"
    as_choice = AttachFile(case_id=draft.case_id, field="pipe_services", document_id="water")
    assert driver.error_codes(as_choice, FIRM) == ["unknown_field"]


def test_photos_go_into_a_message_once_the_item_is_approved(
    driver: Driver, approved: CaseView
) -> None:
    check = CheckItem(
        case_id=approved.case_id, item="trench_photos", approved=True, reason="Sett på stedet"
    )
    driver.request(check, CASEWORKER)
    assert targets(driver) == {approved.case_id: [("message", "")]}
