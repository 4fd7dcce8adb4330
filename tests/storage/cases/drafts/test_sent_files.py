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
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import COLLEAGUE, FIRM


def removed(desk: Desk) -> list[str]:
    """Return the ids in the published `files_removed` events."""
    return [each for told in desk.told("files_removed") for each in told["document_ids"]]


def with_photos(desk: Desk, case: CaseView, *photos: str) -> CaseView:
    """Save the draft with these photos."""
    values = {"photos": list(photos)}
    return desk.ask(SaveForm(case_id=case.case_id, version=case.version, values=values), FIRM)


def test_file_removed_from_a_draft_is_erased_and_cannot_be_reattached(desk: Desk) -> None:
    case = desk.draft()
    kept, wrong = desk.uploaded(case, "a.jpg", "FOTO"), desk.uploaded(case, "b.jpg", "FOTO")
    both = with_photos(desk, case, kept, wrong)
    one = with_photos(desk, both, kept)
    assert wrong in removed(desk)
    assert kept not in removed(desk)

    facts = {"filename": "b.jpg", "kind": "FOTO", "media_type": "image/jpeg", "size": 1}
    late = DocumentAccepted(case_id=case.case_id, document_id=wrong, sha256="0" * 64, **facts)
    desk.hear(late)
    restore = RestoreDraft(case_id=case.case_id, version=one.version, to=both.version)
    assert desk.ask(restore, FIRM).values["photos"] == [kept]
    again = SendMessage(case_id=case.case_id, text="Se bildet", document_ids=[wrong])
    desk.ask(SubmitCase(case_id=case.case_id), FIRM)
    assert desk.refused(again, FIRM).code == "DocumentNotReady"


def test_a_refused_message_sends_no_file_and_the_next_sends_it_once(desk: Desk) -> None:
    case = desk.submitted()
    good, bad = desk.uploaded(case), desk.uploaded(case)
    desk.rejected(case, bad)
    both = SendMessage(case_id=case.case_id, text="Se vedleggene", document_ids=[good, bad])
    assert desk.refused(both, FIRM).code == "DocumentNotReady"
    assert desk.told("message_sent") == []

    desk.ask(RemoveFile(case_id=case.case_id, document_id=bad), FIRM)
    once_more = RemoveFile(case_id=case.case_id, document_id=bad)
    assert desk.refused(once_more, FIRM).code == "NothingToRemove"
    desk.ask(both.model_copy(update={"document_ids": [good]}), FIRM)
    assert [told["document_ids"] for told in desk.told("message_sent")] == [[good]]
    assert removed(desk) == [bad]


def test_only_the_uploader_can_remove_a_file_and_only_if_unsent(desk: Desk) -> None:
    case = desk.submitted()
    file = desk.uploaded(case)
    remove = RemoveFile(case_id=case.case_id, document_id=file)
    assert desk.refused(remove, COLLEAGUE).code == "NothingToRemove"
    desk.ask(SendMessage(case_id=case.case_id, text="Her", document_ids=[file]), FIRM)
    assert desk.refused(remove, FIRM).code == "NothingToRemove"
    unknown = RemoveFile(case_id=case.case_id, document_id="not-heard-of")
    assert desk.refused(unknown, FIRM).retry_after == 1
    assert removed(desk) == []


def test_unsent_files_are_erased_after_three_weeks_except_in_drafts(desk: Desk) -> None:
    sent_in, draft = desk.submitted(), desk.draft()
    forgotten = desk.uploaded(sent_in)
    desk.uploaded(draft)
    desk.later(days=20)
    desk.uploaded(sent_in, "ny.pdf")
    assert desk.swept("remove_forgotten_files") == 0
    desk.later(days=2)
    assert (desk.swept("remove_forgotten_files"), desk.swept("remove_forgotten_files")) == (1, 0)
    assert removed(desk) == [forgotten], "the newer one has its own three weeks"


def test_deleting_a_draft_erases_its_answers_and_files(desk: Desk) -> None:
    draft, other = desk.draft(), desk.submitted()
    photo = desk.uploaded(draft)
    desk.ask(DeleteDraft(case_id=draft.case_id), FIRM)
    gone = desk.look(draft)
    assert (gone.status, gone.values, gone.title) == ("withdrawn", {}, "")
    assert photo in removed(desk)
    assert [each["case_id"] for each in desk.told("case_withdrawn")] == [draft.case_id]
    listed = desk.ask(ListCases(), FIRM).items
    assert [case.case_id for case in listed] == [other.case_id]
    assert desk.refused(DeleteDraft(case_id=other.case_id), FIRM).code == "ActionNotOpen"
    desk.ask(WithdrawCase(case_id=other.case_id), FIRM)
    assert [case.status for case in desk.ask(ListCases(), FIRM).items] == ["withdrawn"]


def test_file_added_directly_to_the_case_is_never_purged(desk: Desk) -> None:
    case = desk.submitted()
    facts = {"filename": "notat.pdf", "kind": "ANNET", "size": 1, "uploader_id": "signe"}
    desk.hear(DocumentUploaded(case_id=case.case_id, document_id="put-in", unsent=False, **facts))
    desk.later(days=22)
    assert (desk.swept("remove_forgotten_files"), removed(desk)) == (0, [])
