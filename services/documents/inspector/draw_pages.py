"""Background rendering of each new file's first page, for thumbnails and a fast first view."""

from __future__ import annotations

from services.chassis.db.transaction import begin
from services.chassis.objects import NoSuchObject
from services.documents.catalogue import kinds
from services.documents.inspection import as_pdf
from services.documents.inspection.isolation import InspectionFailed
from services.documents.inspector.idle import machine_is_idle
from services.documents.inspector.quarantine import inspector
from services.documents.previews.page_pictures import draw_page
from services.documents.store import pages


def draw_pages_when_idle() -> int:
    """Render the newest file that has no preview yet, if the machine is idle."""
    return draw_next_page() if machine_is_idle() else 0


def draw_next_page() -> int:
    """Render the next file's first page. A file that hangs the renderer becomes download-only.

    Returns 0 if no file is waiting or another inspector is rendering.
    """
    with begin(inspector()) as work:
        unseen = [kinds.media_type(f) for f in kinds.converted() if not as_pdf.can_convert(f)]
        row = pages.find_next_to_draw(work.session, work.now, but=unseen)
        if row is None or not pages.try_lock_prerendering(work.session):
            return 0
        try:
            draw_page(work, row, 1, "small")
        except InspectionFailed, NoSuchObject:
            pages.set_page_count(work.session, row.sha256 or "", 0)
        return 1
