"""The table of delivered final documentation items."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.completion import TakenAt
from services.cases.contract.types.enums import ItemStatus
from services.cases.contract.types.parties import PersonRef
from services.cases.model.base import Base, Json


class DeliveredItem(Base):
    """A documentation item that has been delivered or reviewed; untouched items have no row."""

    __tablename__ = "delivered_item"
    __table_args__ = (
        Index(
            "ix_delivered_item_unchecked",
            *("case_id", "delivered_at"),
            postgresql_where=text("status = 'delivered'"),
        ),
    )

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    item: Mapped[str] = mapped_column(primary_key=True)
    status: Mapped[ItemStatus] = mapped_column(Text)
    text: Mapped[str] = mapped_column(default="")
    written_by: Mapped[dict[str, Any]] = mapped_column(default=dict, server_default="{}")
    """The firm that wrote each paragraph of `text`, by its position."""
    document_ids: Mapped[list[Any]] = mapped_column(default=list)
    taken: Mapped[list[TakenAt]] = mapped_column(Json(list[TakenAt]), default=list)
    delivered_at: Mapped[datetime | None]
    delivered_by: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
    reason: Mapped[str] = mapped_column(default="")
    checked_at: Mapped[datetime | None]
    checked_by: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
