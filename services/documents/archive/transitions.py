"""State changes of a locked hand-over that the worker and the desk share."""

from __future__ import annotations

from datetime import datetime

from services.chassis.logging import logger
from services.documents.archive.answers import printable
from services.documents.contract.archive import HandoverCause
from services.documents.model import ArchiveEntry

log = logger(__name__)


def refuse(row: ArchiveEntry, cause: HandoverCause, detail: str = "") -> None:
    """Stop sending the entry until a person has looked at it."""
    row.state, row.cause, row.detail = "refused", cause, printable(detail)
    log.warning("archive_refused", document_id=row.document_id, cause=cause)


def confirm(row: ArchiveEntry, now: datetime) -> None:
    """Record that the archive holds the entry as of `row.amended_at`."""
    row.state, row.cause, row.detail, row.message_id = "filed", None, "", None
    row.filed_at = row.filed_at or now
