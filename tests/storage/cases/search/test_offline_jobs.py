"""The jobs that a phone stores, and the photos taken of them."""

from __future__ import annotations

from services.cases.contract.operations.drafts import SaveForm, WithdrawCase
from services.cases.contract.operations.files import AttachFile
from services.cases.contract.operations.jobs import ListJobs
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import COLLEAGUE, FIRM, READER, STRANGER


def targets(desk: Desk, actor: Actor = FIRM) -> dict[str, list[tuple[str, str]]]:
    """Return the photo targets of each job by case id, in the list's order."""
    return {
        job.case.case_id: [(each.into, each.name) for each in job.photos]
        for job in desk.ask(ListJobs(), actor).items
    }


def test_each_open_job_has_a_place_for_photos(desk: Desk, approved: CaseView) -> None:
    draft, waiting, ended = desk.draft(), desk.submitted(), desk.submitted()
    desk.ask(WithdrawCase(case_id=ended.case_id), FIRM)
    assert targets(desk) == {
        approved.case_id: [("checklist", "trench_photos")],
        draft.case_id: [("draft", "photos")],
        waiting.case_id: [("message", "")],
    }
    assert targets(desk, STRANGER) == {}
    assert list(targets(desk, READER).values()) == [[], [], []]
    field_worker = FIRM.model_copy(update={"roles": frozenset({"field_worker"})})
    assert targets(desk, field_worker) == {**targets(desk), draft.case_id: []}


def test_own_jobs_come_before_newer_ones_of_colleagues(desk: Desk) -> None:
    own = desk.draft()
    desk.later(hours=1)
    as_fitter = desk.draft(actor=COLLEAGUE, responsible_name=FIRM.name.upper())
    desk.later(hours=1)
    newest = desk.draft(actor=COLLEAGUE, responsible_name="Mons Montør")
    assert list(targets(desk)) == [as_fitter.case_id, own.case_id, newest.case_id]
    [first] = desk.ask(ListJobs(limit=1), FIRM).items
    assert first.case.case_id == as_fitter.case_id


def test_attached_file_joins_what_others_saved_meanwhile(desk: Desk) -> None:
    draft = desk.draft()
    first, second = (desk.uploaded(draft, name, "FOTO") for name in ("a.jpg", "b.jpg"))
    values = {"photos": [first], "planned_start": "i morgen"}
    desk.ask(SaveForm(case_id=draft.case_id, version=draft.version, values=values), COLLEAGUE)
    for _ in range(2):
        desk.ask(AttachFile(case_id=draft.case_id, field="photos", document_id=second), FIRM)
    saved = desk.look(draft)
    assert saved.values["photos"] == [first, second]
    assert saved.unfinished == {"planned_start": "i morgen"}


def test_file_is_attached_only_to_an_attachment_field_of_an_own_draft(desk: Desk) -> None:
    draft, sent = desk.draft(), desk.submitted()

    def refusal(case: CaseView, field: str, actor: Actor = FIRM) -> str:
        asked = AttachFile(case_id=case.case_id, field=field, document_id="photo")
        return type(desk.refused(asked, actor)).__name__

    assert refusal(draft, "description") == "InvalidForm"
    assert refusal(draft, "photos", STRANGER) == "CaseNotFound"
    assert refusal(draft, "photos", READER) == "RoleMissing"
    assert refusal(sent, "photos") == "ActionNotOpen"
