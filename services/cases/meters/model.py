"""Tables of the meter register, its look-ups and the accepted swaps."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import Double, Index
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.meters import MeterSwapView
from services.cases.model.base import Base, Json


class Meter(Base):
    """A meter, as imported or as a case reported it."""

    __tablename__ = "meter"
    __table_args__ = (
        Index("ix_meter_plot", "utility", "plot"),
        Index("ix_meter_address", "utility", "address"),
    )

    utility: Mapped[str] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)
    number: Mapped[str]
    kommunenr: Mapped[str]
    plot: Mapped[str]
    """`gnr/bnr`. Empty if unknown, like `kommunenr` and `address`."""
    address: Mapped[str]
    """Normalised by `address_key`."""
    reading: Mapped[float | None] = mapped_column(Double)
    read_on: Mapped[date | None]
    removed_on: Mapped[date | None]


class MeterLookup(Base):
    """An address that a firm has looked up recently. The audit log has the lasting record."""

    __tablename__ = "meter_lookup"

    utility: Mapped[str] = mapped_column(primary_key=True)
    firm_id: Mapped[str] = mapped_column(primary_key=True)
    place: Mapped[str] = mapped_column(primary_key=True)
    at: Mapped[datetime]


class MeterSwap(Base):
    """A line for billing. Only its export is set later, once."""

    __tablename__ = "meter_swap"
    __table_args__ = (Index("ix_meter_swap_export", "utility", "export"),)

    case_id: Mapped[str] = mapped_column(primary_key=True)
    position: Mapped[int] = mapped_column(primary_key=True)
    utility: Mapped[str]
    line: Mapped[MeterSwapView] = mapped_column(Json(MeterSwapView))
    replaced: Mapped[dict[str, Any]]
    """The register's rows before the swap, by key; null for a meter that it did not have."""
    export: Mapped[int | None]


class MeterSwapExport(Base):
    """An export. It outlives its cases, so that its number is never reused."""

    __tablename__ = "meter_export"

    utility: Mapped[str] = mapped_column(primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    swaps: Mapped[int]
