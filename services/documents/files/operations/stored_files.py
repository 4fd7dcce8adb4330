"""The object store's integrity report for administrators."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.objects import MovingStore
from services.documents.contract.operations import GetStoredFiles
from services.documents.contract.stored_files import FaultyFile, StoredFiles
from services.documents.files.store import stored_files
from services.documents.inspection import as_pdf
from services.documents.model import StoreCheck
from services.documents.settings import documents_settings
from services.documents.store.files import objects


def get_stored_files(_request: GetStoredFiles, work: Work) -> StoredFiles:
    """Return the inspector's integrity findings and migration progress."""
    check = work.session.get(StoreCheck, 1)
    moving = check if isinstance(objects(), MovingStore) else None
    faulty, unsent = stored_files.faulty_documents(work.session, work.actor)
    return StoredFiles(
        compared_at=check.ended_at if check else None,
        nights=documents_settings().nights_to_read_all,
        faulty=[
            FaultyFile(document=row.view(), fault=fault, found_at=found_at)
            for row, fault, found_at in faulty
        ],
        unsent=unsent,
        unclaimed=stored_files.count_faults(work.session).get("unclaimed", 0),
        to_move=moving.to_move if moving else None,
        to_move_bytes=moving.to_move_bytes or 0 if moving else 0,
        shows_office=as_pdf.can_convert("docx"),
    )
