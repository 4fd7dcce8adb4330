"""Periodic clean-up of merged case PDFs."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.documents.store.files import MERGED_PDF_PREFIX, objects

MERGED_PDF_RETENTION = timedelta(hours=1)


def clear_bound(work: Work) -> int:
    """Delete merged case PDFs that the gateway failed to delete after serving them."""
    left = [
        each.key
        for each in objects().walk(MERGED_PDF_PREFIX)
        if each.written_at < work.now - MERGED_PDF_RETENTION
    ]
    for key in left:
        objects().delete(key)
    return len(left)
