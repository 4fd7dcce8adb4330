"""Operations that serve page previews of documents."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Busy
from services.documents.contract.errors import NotAccepted
from services.documents.contract.operations import DrawPage, OpenPage
from services.documents.contract.pages import OpenedPage
from services.documents.inspection.concurrency import parsing_slot
from services.documents.inspection.isolation import InspectionFailed
from services.documents.journal.locked_document import record_read
from services.documents.letters.issuing import typeset_receipt
from services.documents.model import Document
from services.documents.previews.page_pictures import draw_page as draw
from services.documents.store import documents, pages


def open_page(request: OpenPage, work: Work) -> OpenedPage:
    return _open(request, work, _find(request, work))


def draw_page(request: DrawPage, work: Work) -> OpenedPage:
    """Return a page's preview, rendering it if needed.

    Raises DocumentNotFound, NotAccepted, Busy.
    """
    row = _find(request, work)
    if row.sha256 is None:
        typeset_receipt(work, row)
    if _look_up(request, work, row).is_new:
        try:
            with parsing_slot():
                draw(work, row, request.page, request.size)
        except InspectionFailed:
            raise Busy(retry_after=3) from None
        work.session.refresh(row)
    return _open(request, work, row)


def _find(request: OpenPage, work: Work) -> Document:
    row = documents.find(work.session, work.actor, request.document_id, public_at=work.now)
    if row.state != "accepted":
        raise NotAccepted(state=row.state)
    return row


def _open(request: OpenPage, work: Work, row: Document) -> OpenedPage:
    """Look up a preview and audit the read, except for thumbnails, which are illegible."""
    opened = _look_up(request, work, row)
    if opened.key and request.size != "small":
        record_read(work, row)
    return opened


def _look_up(request: OpenPage, work: Work, row: Document) -> OpenedPage:
    found = pages.find(work.session, row.sha256 or "", request.page, request.size)
    if found is None:
        return OpenedPage(pages=row.pages, is_new=row.pages is None or request.page <= row.pages)
    was_another = row.pages is None and bool(found.key)  # cached for an identical file
    return OpenedPage(
        key=found.key,
        pages=row.pages,
        width=found.width,
        height=found.height,
        is_new=was_another,
        is_blank=bool(found.is_blank),
    )
