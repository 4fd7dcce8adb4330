"""Tables for a utility's manual chapters and for searches that found nothing."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.manual import ManualPortal
from services.notify.directory.base import Base


class ManualChapter(Base):
    """One immutable version of a manual chapter. The highest version is current."""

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
    """The hash of the built-in text that this version replaced."""
    dropped: Mapped[bool]
    written_at: Mapped[datetime]
    written_by: Mapped[str]


class ManualQuestion(Base):
    """An anonymous count of a manual search that found nothing."""

    __tablename__ = "manual_question"

    utility: Mapped[str] = mapped_column(primary_key=True)
    portal: Mapped[ManualPortal] = mapped_column(Text, primary_key=True)
    words: Mapped[str] = mapped_column(primary_key=True)
    times: Mapped[int]
    asked_at: Mapped[datetime]
