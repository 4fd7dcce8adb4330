"""Tables of the files on published pages."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import BigInteger, Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.public_files import PublicFileKind
from services.notify.directory.base import Base


class PublicFile(Base):
    """A picture or attachment on a news article, seminar or manual chapter."""

    __tablename__ = "public_file"
    __table_args__ = (Index("ix_public_file_page", "utility", "shown_on"),)

    utility: Mapped[str] = mapped_column(primary_key=True)
    document_id: Mapped[str] = mapped_column(primary_key=True)
    shown_on: Mapped[str]
    """The file's page as `kind:slug`, such as `news:fagdag`."""
    kind: Mapped[PublicFileKind] = mapped_column(Text)
    caption: Mapped[dict[str, Any]]
    alt: Mapped[dict[str, Any]]
    credit: Mapped[str]
    added_at: Mapped[datetime]


class InspectedFile(Base):
    """The inspection result of a public file. It may arrive before the file is added to a page."""

    __tablename__ = "inspected_file"

    document_id: Mapped[str] = mapped_column(primary_key=True)
    revision: Mapped[int] = mapped_column(BigInteger)
    filename: Mapped[str]
    size: Mapped[int] = mapped_column(BigInteger)
    reason: Mapped[str | None]
    """The reason for rejection; None if the file was accepted."""
