"""Uploads and their parts in the object store."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, and_, false, func, or_, select, update
from sqlalchemy.orm import Session

from services.chassis.messages import Actor
from services.documents.contract.errors import UploadNotFound
from services.documents.contract.parts import part_count, part_key, size_of_part
from services.documents.files.rules.anonymous_quota import ANONYMOUS_PREFIX, QuotaUsage
from services.documents.model import CaseAccess, Document, Upload
from services.documents.store.access import is_on_side_of, shown_to_firms, visible_to
from services.documents.store.files import objects

LIFETIME = timedelta(hours=24)
"""The time allowed to complete an upload."""
GRACE = timedelta(hours=1)
"""The delay before an expired upload is cleaned up, so that parts in flight can finish."""


def lock(session: Session, actor: Actor, upload_id: str, now: datetime) -> Upload:
    """Lock and return an unexpired or completed upload. Raises UploadNotFound.

    The actor must see the case and be on the uploading side (firm or utility). An anonymous photo
    upload needs only its id, which the gateway never discloses.
    """
    found = session.scalars(
        select(Upload)
        .join(CaseAccess, CaseAccess.case_id == Upload.case_id)
        .outerjoin(Document, Document.id == Upload.document_id)
        .where(
            Upload.id == upload_id,
            _is_seen_by(actor),
            or_(Upload.expires_at > now, Upload.document_id.is_not(None)),
            Document.removed_at.is_(None),
            or_(visible_to(actor), _is_anonymous_photo(actor)),
        )
        .with_for_update(of=Upload)
    ).one_or_none()
    if found is None:
        raise UploadNotFound
    return found


def _is_seen_by(actor: Actor) -> ColumnElement[bool]:
    """Build the SQL condition that an upload belongs to the actor's firm or, for staff, the
    utility.

    Firms do not see uploads whose document has been hidden from them (shielded).
    """
    own = is_on_side_of(actor, Upload.firm_id)
    if actor.audience != "contractor":
        return own
    return and_(own, or_(Upload.document_id.is_(None), shown_to_firms()))


def _is_anonymous_photo(actor: Actor) -> ColumnElement[bool]:
    return (
        Upload.uploader_id.startswith(ANONYMOUS_PREFIX) if actor.audience == "public" else false()
    )


def count_anonymous_photos(
    session: Session, utility: str, reference: str, sender: str, since: datetime
) -> QuotaUsage:
    """Count the anonymous photo uploads started at the utility after `since`."""
    counted = select(
        func.count().filter(Upload.case_id == reference),
        func.count().filter(Upload.uploader_id == sender),
        func.coalesce(func.sum(Upload.size), 0),
    ).where(
        Upload.utility == utility,
        Upload.taken.is_not(None),
        Upload.created_at > since,
        Upload.uploader_id.startswith(ANONYMOUS_PREFIX),
    )
    return QuotaUsage(*session.execute(counted).one())


def arrived_parts(upload: Upload) -> list[int]:
    """Return the numbers of the parts stored in full, or all numbers if the upload is complete."""
    numbers = range(1, part_count(upload.size, upload.part_size) + 1)
    if upload.document_id:
        return list(numbers)
    return [number for number in numbers if _has_arrived(upload, number)]


def _has_arrived(upload: Upload, number: int) -> bool:
    found = objects().head(part_key(upload.id, number))
    return found is not None and found.size == size_of_part(number, upload.size, upload.part_size)


def part_keys(upload: Upload) -> list[str]:
    """Return the object store keys of the upload's parts, in order."""
    count = part_count(upload.size, upload.part_size)
    return [part_key(upload.id, number) for number in range(1, count + 1)]


def lock_to_clear(session: Session, now: datetime, limit: int) -> Sequence[Upload]:
    """Lock uploads whose parts can be deleted: expired before completion, or already inspected."""
    return session.scalars(
        select(Upload)
        .outerjoin(Document, Document.id == Upload.document_id)
        .where(
            Upload.cleared_at.is_(None),
            or_(
                Upload.document_id.is_(None) & (Upload.expires_at < now - GRACE),
                Document.state != "quarantined",
            ),
        )
        .limit(limit)
        .with_for_update(of=Upload, skip_locked=True)
    ).all()


def erase_uploader_name(session: Session, person_id: str) -> None:
    """Erase the person's name from unfinished uploads. Documents retain it as archive records."""
    session.execute(
        update(Upload)
        .where(Upload.uploader_id == person_id, Upload.document_id.is_(None))
        .values(uploader_name="")
    )
