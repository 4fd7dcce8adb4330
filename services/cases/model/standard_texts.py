"""Table of the standard texts that a utility has written or changed."""

from __future__ import annotations

from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.standard_texts import StandardText
from services.cases.model.base import Base, Json


class UtilityText(Base):
    """A utility's own standard text, or its replacement for the shipped text with the same id."""

    __tablename__ = "standard_text"

    utility: Mapped[str] = mapped_column(primary_key=True)
    text_id: Mapped[str] = mapped_column(primary_key=True)
    content: Mapped[StandardText] = mapped_column(Json(StandardText))
