"""Removal of uploaded files that were not submitted. The documents service owns the files."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import DocumentNotReady, NothingToRemove
from services.cases.contract.operations.files import RemoveFile
from services.cases.store import documents
from services.chassis.db.work import Work
from services.chassis.messages import Nothing


def remove_file(request: RemoveFile, work: Work) -> Nothing:
    """Erase a file that the caller uploaded and has not submitted.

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
