"""Periodic clean-up of upload parts, removed files and virus scan results."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.objects import content_key
from services.documents.files.store import uploads, virus_checks
from services.documents.model import Upload
from services.documents.store import documents, pages, public_files
from services.documents.store.files import lock_content, objects

BATCH_SIZE = 4
"""The batch size. It is small because a 2 GiB upload has 256 parts to delete."""
UNUSED_FOR = timedelta(days=1)


def clear_staging(work: Work) -> int:
    """Delete the parts of expired and inspected uploads. Safe to retry after a crash."""
    found = uploads.lock_to_clear(work.session, work.now, BATCH_SIZE)
    for upload in found:
        for key in uploads.part_keys(upload):
            objects().delete(key)
        upload.cleared_at = work.now
    return len(found)


def erase_removed(work: Work) -> int:
    """Erase the parts, content and rows of removed files and of practice utilities' letters.

    Content and previews shared with another document are retained. Safe to retry after a crash.
    """
    found = documents.lock_removed(work.session, BATCH_SIZE)
    for row in found:
        upload = work.session.get(Upload, row.upload_id) if row.upload_id else None
        for key in uploads.part_keys(upload) if upload else ():
            objects().delete(key)
        sha256 = row.sha256 if row.state == "accepted" else None
        work.session.delete(row)
        if upload:
            work.session.delete(upload)
        if sha256:
            lock_content(work.session, sha256)
            if not documents.is_content_used(work.session, sha256):
                objects().delete(content_key(sha256))
                for key in pages.remove(work.session, sha256):
                    objects().delete(key)
    return len(found)


def remove_unused_public_files(work: Work) -> int:
    """Remove public files that an editor uploaded but never used on a page."""
    return public_files.remove_unused(work.session, work.now - UNUSED_FOR, work.now)


def purge_virus_checks(work: Work) -> int:
    """Delete virus scan results that no document refers to."""
    return virus_checks.delete_unused(work.session, work.now)
