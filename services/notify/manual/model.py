"""What a utility writes in the user manual, and what its readers do not find."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.manual import ManualPortal
from services.notify.directory.base import Base


class ManualChapter(Base):
    """One version of a chapter; a row is never changed, and the newest counts."""

    __tablename__ = "manual_chapter"

    utility: Mapped[str] = mapped_column(primary_key=True)
    slug: Mapped[str] = mapped_column(primary_key=True)
    version: Mapped[int] = mapped_column(primary_key=True)
    portal: Mapped[ManualPortal] = mapped_column(Text)
    part: Mapped[str]
    title: Mapped[dict[str, Any]]
    text: Mapped[dict[str, Any]]
    asked_as: Mapped[dict[str, Any]]
    shipped: Mapped[str]
    """Hash of the portal's own text that it replaced."""
    dropped: Mapped[bool]
    written_at: Mapped[datetime]
    written_by: Mapped[str]


class ManualQuestion(Base):
    """Words somebody searched for in vain, and how often; never who."""

    __tablename__ = "manual_question"

    utility: Mapped[str] = mapped_column(primary_key=True)
    portal: Mapped[ManualPortal] = mapped_column(Text, primary_key=True)
    words: Mapped[str] = mapped_column(primary_key=True)
    times: Mapped[int]
    asked_at: Mapped[datetime]
