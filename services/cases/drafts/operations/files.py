"""Files that were chosen and not sent; the files themselves are documents' own."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import DocumentNotReady, NothingToRemove
from services.cases.contract.operations.files import RemoveFile
from services.cases.store import documents
from services.chassis.db.work import Work
from services.chassis.messages import Nothing


def remove_file(request: RemoveFile, work: Work) -> Nothing:
    """Have a file erased that the caller chose and has not sent.

    What stands in a draft's form is removed by saving the form without it. Raises CaseNotFound,
    NothingToRemove, and DocumentNotReady with `retry_after` while its event may be on its way.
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
