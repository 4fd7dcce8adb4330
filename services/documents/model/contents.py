"""What is known of a file's bytes, whichever documents have them."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BigInteger
from sqlalchemy.orm import Mapped, mapped_column

from services.documents.contract.pages import PageSize
from services.documents.contract.stored_files import StoreFaultKind
from services.documents.contract.types import RejectionReason
from services.documents.model.base import Base


class VirusCheck(Base):
    """What the virus scanner said of a content last; one row for all utilities that have it."""

    __tablename__ = "virus_check"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    signatures: Mapped[str]
    """What the scanner knew then; it is asked again when it knows something else."""
    reason: Mapped[RejectionReason | None]
    """Why it is refused; None when nothing was found."""
    finding: Mapped[str]
    """What the scanner calls it."""
    checked_at: Mapped[datetime]


class PagePicture(Base):
    """A page of a file, by its bytes, as a picture in the store; equal files share them."""

    __tablename__ = "page_picture"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    page: Mapped[int] = mapped_column(primary_key=True)
    size: Mapped[PageSize] = mapped_column(primary_key=True)
    key: Mapped[str]
    """Where it is; of a smaller picture when this one was too much, empty when all were."""
    width: Mapped[int]
    height: Mapped[int]
    """Of the page itself: in points for a PDF, in pixels for a picture."""
    is_blank: Mapped[bool | None]
    """Nothing is visible on it. None for a picture from before this check; it is drawn again."""


class StoreCheck(Base):
    """How far the store has been compared with the journal, and moved; there is one row."""

    __tablename__ = "store_check"

    id: Mapped[int] = mapped_column(primary_key=True)
    round: Mapped[int]
    """How many rounds have ended; each reads another share of the files."""
    position: Mapped[str]
    """The last SHA-256 this round has come to; empty at its beginning."""
    due_at: Mapped[datetime]
    """When it goes on; whoever works on it has moved this ahead."""
    ended_at: Mapped[datetime | None]
    to_move: Mapped[int | None]
    """Files left in the former store when they were last counted."""
    to_move_bytes: Mapped[int | None] = mapped_column(BigInteger)


class StoreFault(Base):
    """Bytes that are not as documents say, since they were first found so."""

    __tablename__ = "store_fault"

    sha256: Mapped[str] = mapped_column(primary_key=True)
    fault: Mapped[StoreFaultKind]
    found_at: Mapped[datetime]
