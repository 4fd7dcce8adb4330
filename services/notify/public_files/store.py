"""Queries for the pictures and attachments of published pages."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.notify.public_files.model import InspectedFile, PublicFile


def find(session: Session, utility: str, document_id: str) -> PublicFile | None:
    """Return one of the utility's public files, or None."""
    return session.get(PublicFile, (utility, document_id))


def of_page(
    session: Session, utility: str, shown_on: str
) -> Sequence[tuple[PublicFile, InspectedFile | None]]:
    """Return a page's files in the order added, each with its inspection result if any."""
    found = session.execute(
        select(PublicFile, InspectedFile)
        .outerjoin(InspectedFile, InspectedFile.document_id == PublicFile.document_id)
        .where(PublicFile.utility == utility, PublicFile.shown_on == shown_on)
        .order_by(PublicFile.added_at, PublicFile.document_id)
    )
    return [(file, inspected) for file, inspected in found]
