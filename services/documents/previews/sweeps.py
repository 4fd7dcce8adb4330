"""Periodic clean-up of merged case PDFs."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.documents.store.files import BOUND, objects

BOUND_KEPT = timedelta(hours=1)


def clear_bound(work: Work) -> int:
    """Delete merged case PDFs that the gateway failed to delete after serving them."""
    left = [each.key for each in objects().walk(BOUND) if each.written_at < work.now - BOUND_KEPT]
    for key in left:
        objects().delete(key)
    return len(left)
