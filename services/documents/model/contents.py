"""Models keyed by content hash (virus scans, previews, faults), and the integrity check's state."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BigInteger
from sqlalchemy.orm import Mapped, mapped_column

from services.documents.contract.pages import PageSize
from services.documents.contract.stored_files import StoreFaultKind
from services.documents.contract.types import RejectionReason
from services.documents.model.base import Base


class VirusCheck(Base):
    """The latest virus scan result for a content hash, shared by all utilities."""

    __tablename__ = "virus_check"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    signatures: Mapped[str]
    """The signature version used. The content is rescanned when there is a higher one."""
    reason: Mapped[RejectionReason | None]
    """The rejection reason, or None if the content is clean."""
    finding: Mapped[str]
    """The scanner's name for the finding."""
    checked_at: Mapped[datetime]


class PagePicture(Base):
    """A cached page preview, keyed by content hash so that identical files share it."""

    __tablename__ = "page_picture"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    page: Mapped[int] = mapped_column(primary_key=True)
    size: Mapped[PageSize] = mapped_column(primary_key=True)
    key: Mapped[str]
    """The preview image's object store key.

    If this size failed to render, it is the key of a smaller size; empty if every size failed.
    """
    width: Mapped[int]
    height: Mapped[int]
    """The original page's dimensions: points for a PDF, pixels for an image."""
    is_blank: Mapped[bool | None]
    """Whether the page is blank.

    None for an image that predates this check and must be re-rendered.
    """


class StoreCheck(Base):
    """The single row that tracks the progress of the integrity check and of store migration."""

    __tablename__ = "store_check"

    id: Mapped[int] = mapped_column(primary_key=True)
    round: Mapped[int]
    """The number of completed rounds. Each round re-hashes a different share of the files."""
    position: Mapped[str]
    """The last SHA-256 checked in this round, or empty at its start."""
    due_at: Mapped[datetime]
    """When the next batch is due. A worker leases a batch by moving this forward."""
    ended_at: Mapped[datetime | None]
    to_move: Mapped[int | None]
    """The number of files left in the old store at the last count."""
    to_move_bytes: Mapped[int | None] = mapped_column(BigInteger)


class StoreFault(Base):
    """A missing, damaged or orphaned object, and when the fault was first found."""

    __tablename__ = "store_fault"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    fault: Mapped[StoreFaultKind]
    found_at: Mapped[datetime]
