"""Submitted files are retained; files removed before submission are erased exactly once."""

from __future__ import annotations

from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import (
    DeleteDraft,
    RestoreDraft,
    SaveForm,
    SubmitCase,
    WithdrawCase,
)
from services.cases.contract.operations.files import RemoveFile
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.documents.contract.events import DocumentAccepted, DocumentUploaded
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, COLLEAGUE, FIRM
from tests.storage.cases.updates.test_documents_put_in import shielded


def removed(driver: Driver) -> list[str]:
    """Return the ids in the published `files_removed` events."""
    return [
        each for reported in driver.published("files_removed") for each in reported["document_ids"]
    ]


def with_photos(driver: Driver, case: CaseView, *photos: str) -> CaseView:
    """Save the draft with these photos."""
    values = {"photos": list(photos)}
    return driver.request(SaveForm(case_id=case.case_id, version=case.version, values=values), FIRM)


def test_file_removed_from_a_draft_is_erased_and_cannot_be_reattached(driver: Driver) -> None:
    case = driver.draft()
    kept, wrong = driver.uploaded(case, "a.jpg", "FOTO"), driver.uploaded(case, "b.jpg", "FOTO")
    both = with_photos(driver, case, kept, wrong)
    one = with_photos(driver, both, kept)
    assert wrong in removed(driver)
    assert kept not in removed(driver)

    facts = {"filename": "b.jpg", "kind": "FOTO", "media_type": "image/jpeg", "size": 1}
    late = DocumentAccepted(case_id=case.case_id, document_id=wrong, sha256="0" * 64, **facts)
    driver.consume(late)
    restore = RestoreDraft(case_id=case.case_id, version=one.version, to=both.version)
    assert driver.request(restore, FIRM).values["photos"] == [kept]
    again = SendMessage(case_id=case.case_id, text="Se bildet", document_ids=[wrong])
    driver.request(SubmitCase(case_id=case.case_id), FIRM)
    assert driver.refused(again, FIRM).code == "DocumentNotReady"


def test_a_refused_message_sends_no_file_and_the_next_sends_it_once(driver: Driver) -> None:
    case = driver.submitted()
    good, bad = driver.uploaded(case), driver.uploaded(case)
    driver.rejected(case, bad)
    both = SendMessage(case_id=case.case_id, text="Se vedleggene", document_ids=[good, bad])
    assert driver.refused(both, FIRM).code == "DocumentNotReady"
    assert driver.published("message_sent") == []

    driver.request(RemoveFile(case_id=case.case_id, document_id=bad), FIRM)
    once_more = RemoveFile(case_id=case.case_id, document_id=bad)
    assert driver.refused(once_more, FIRM).code == "NothingToRemove"
    driver.request(both.model_copy(update={"document_ids": [good]}), FIRM)
    assert [reported["document_ids"] for reported in driver.published("message_sent")] == [[good]]
    assert removed(driver) == [bad]


def test_only_the_uploaders_firm_can_remove_a_file_and_only_if_unsent(driver: Driver) -> None:
    case = driver.submitted()
    file = driver.uploaded(case)
    remove = RemoveFile(case_id=case.case_id, document_id=file)
    assert driver.refused(remove, CASEWORKER).code == "NothingToRemove"
    driver.request(SendMessage(case_id=case.case_id, text="Her", document_ids=[file]), FIRM)
    assert driver.refused(remove, FIRM).code == "NothingToRemove"
    unknown = RemoveFile(case_id=case.case_id, document_id="not-heard-of")
    assert driver.refused(unknown, FIRM).retry_after == 1
    assert removed(driver) == []
    other = driver.uploaded(case)
    driver.request(RemoveFile(case_id=case.case_id, document_id=other), COLLEAGUE)
    assert removed(driver) == [other]


def test_unsent_files_are_erased_after_three_weeks_except_in_drafts(driver: Driver) -> None:
    sent_in, draft = driver.submitted(), driver.draft()
    forgotten = driver.uploaded(sent_in)
    driver.uploaded(draft)
    driver.later(days=20)
    driver.uploaded(sent_in, "ny.pdf")
    assert driver.run_task("remove_abandoned_files") == 0
    driver.later(days=2)
    assert (
        driver.run_task("remove_abandoned_files"),
        driver.run_task("remove_abandoned_files"),
    ) == (1, 0)
    assert removed(driver) == [forgotten], "the newer one has its own three weeks"


def test_deleting_a_draft_erases_its_answers_and_files(driver: Driver) -> None:
    draft, other = driver.draft(), driver.submitted()
    photo = driver.uploaded(draft)
    driver.request(DeleteDraft(case_id=draft.case_id), FIRM)
    gone = driver.look(draft)
    assert (gone.status, gone.values, gone.title) == ("withdrawn", {}, "")
    assert photo in removed(driver)
    assert [each["case_id"] for each in driver.published("case_withdrawn")] == [draft.case_id]
    listed = driver.request(ListCases(), FIRM).items
    assert [case.case_id for case in listed] == [other.case_id]
    assert driver.refused(DeleteDraft(case_id=other.case_id), FIRM).code == "ActionNotOpen"
    driver.request(WithdrawCase(case_id=other.case_id), FIRM)
    assert [case.status for case in driver.request(ListCases(), FIRM).items] == ["withdrawn"]


def test_file_added_directly_to_the_case_is_never_purged(driver: Driver) -> None:
    case = driver.submitted()
    facts = {"filename": "notat.pdf", "kind": "ANNET", "size": 1, "uploader_id": "signe"}
    driver.consume(
        DocumentUploaded(case_id=case.case_id, document_id="put-in", unsent=False, **facts)
    )
    driver.later(days=22)
    assert (driver.run_task("remove_abandoned_files"), removed(driver)) == (0, [])


def test_a_refusal_names_the_rejected_file_unless_it_is_shielded(driver: Driver) -> None:
    case = driver.submitted()
    file = driver.uploaded(case)
    driver.rejected(case, file)
    message = SendMessage(case_id=case.case_id, text="Se vedlegget", document_ids=[file])
    assert driver.refused(message, FIRM).errors[0].facts["filename"] == "kart.pdf"
    driver.consume(shielded(case, file))
    assert driver.refused(message, FIRM).errors[0].facts == {}
