"""Tables of prices and invoice lines."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text, UniqueConstraint
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.fees import LineKind
from services.cases.model.base import Base
from services.chassis.db.base import SortedId


class Price(Base):
    """A price. It is never backdated, and never changed once it applies.

    The price of a case or order therefore follows from when it was sent, and need not be copied.
    """

    __tablename__ = "price"
    __table_args__ = (UniqueConstraint("utility", "item", "kommunenr", "applies_at"),)

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    item: Mapped[str]
    kommunenr: Mapped[str] = mapped_column(server_default="")
    """Empty for the common price, which applies where a municipality has none of its own."""
    applies_at: Mapped[datetime]
    amount_ore: Mapped[int]
    vat_percent: Mapped[int]
    set_by: Mapped[str]


class FeeLine(Base):
    """An immutable charge or credit, with the names as they were when it was made."""

    __tablename__ = "fee_line"
    __table_args__ = (
        UniqueConstraint("case_id", "cause"),
        UniqueConstraint("credits"),
        Index("ix_fee_line_period", "utility", "at", "id"),
    )

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str]
    cause: Mapped[str]
    """What is charged for within the case, so that it is charged once."""
    at: Mapped[datetime]
    kind: Mapped[LineKind] = mapped_column(Text)
    item: Mapped[str]
    title: Mapped[Texts] = mapped_column(JSONB)
    case_number: Mapped[str]
    order_number: Mapped[str]
    firm_name: Mapped[str]
    firm_orgnr: Mapped[str]
    postal_address: Mapped[str] = mapped_column(server_default="")
    client: Mapped[str]
    place: Mapped[str]
    kommunenr: Mapped[str] = mapped_column(server_default="")
    own_reference: Mapped[str]
    amount_ore: Mapped[int]
    vat_percent: Mapped[int]
    credits: Mapped[str | None]
    reason: Mapped[str]
