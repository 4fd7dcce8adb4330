"""Attaching and removing files that are not submitted. The documents service owns the files."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.case.locked_draft import LockedDraft
from services.cases.contract.errors import DocumentNotReady, InvalidForm, NothingToRemove
from services.cases.contract.operations.files import AttachFile, RemoveFile
from services.cases.store import documents
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, Nothing


def attach_file(request: AttachFile, work: Work) -> Nothing:
    """Add a file to a draft as a new version. Like any attachment, it is checked on submission.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, InvalidForm.
    """
    draft = LockedDraft.load_for(work, request.case_id, "save_form")
    if request.field not in draft.type.attachment_fields:
        raise InvalidForm(errors=[FieldError(field=request.field, code="unknown_field")])
    attached = draft.row.form.get(request.field, [])
    if request.document_id not in attached:
        added = draft.type.normalise({request.field: [*attached, request.document_id]})
        draft.save({**draft.type.outdated_as_typed(draft.row.draft_values), **added})
    return Nothing()


def remove_file(request: RemoveFile, work: Work) -> Nothing:
    """Erase a file that the caller, or a user of their firm, has uploaded and not submitted.

    To remove a file from a draft's form, save the form without it instead. Raises CaseNotFound,
    NothingToRemove, and DocumentNotReady with `retry_after` if the upload event has not arrived.
    """
    case, document_id = LockedCase.load(work, request.case_id), request.document_id
    file = documents.find(work.session, request.case_id, [document_id]).get(document_id)
    if file is None:
        raise DocumentNotReady(
            document_id=document_id, state="unknown", retry_after=documents.RETRY_SECONDS
        )
    in_form = document_id in case.type.attachments(case.row.form)
    if in_form or not file.is_unsent_of(work.actor):
        raise NothingToRemove
    case.remove_files([document_id])
    return Nothing()
