"""Tables of the meter register, its look-ups and the accepted swaps."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import ARRAY, BigInteger, Double, Identity, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.meters import MeterFactKind, MeterSwapView, MeterWorkField
from services.cases.model.base import Base, Json


class MeterFact(Base):
    """An imported row, a correction, or one meter of an accepted swap. It never changes.

    It has no `case_id`, because a meter outlives the disposal of its case.
    """

    __tablename__ = "meter_fact"
    __table_args__ = (
        Index("ix_meter_fact_key", "utility", "key"),
        Index(
            "ix_meter_fact_search",
            *("key", "street"),
            postgresql_using="gin",
            postgresql_ops={"key": "gin_trgm_ops", "street": "gin_trgm_ops"},
        ),
        Index("ix_meter_fact_plot", "utility", "plot", postgresql_where=text("plot <> ''")),
        Index("ix_meter_fact_street", "utility", "street", postgresql_where=text("plot = ''")),
    )

    id: Mapped[int] = mapped_column(BigInteger, Identity(), primary_key=True)
    utility: Mapped[str]
    key: Mapped[str]
    number: Mapped[str]
    kind: Mapped[MeterFactKind] = mapped_column(Text)
    kommunenr: Mapped[str]
    plot: Mapped[str]
    fnr: Mapped[int]
    snr: Mapped[int]
    address: Mapped[str]
    street: Mapped[str]
    """The address's `street_key`."""
    reading: Mapped[float | None] = mapped_column(Double)
    read_on: Mapped[date | None]
    removed_on: Mapped[date | None]
    recorded_on: Mapped[date]
    case_number: Mapped[str]


class MeterFlag(Base):
    """A meter that is removed or in conflict, derived from its facts for counts and lists."""

    __tablename__ = "meter_flag"

    utility: Mapped[str] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)
    is_removed: Mapped[bool]
    has_conflict: Mapped[bool]


class MeterListing(Base):
    """The latest file that had a meter. An unchanged row adds no fact."""

    __tablename__ = "meter_listing"

    utility: Mapped[str] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)
    as_of: Mapped[date]
    upload: Mapped[str]


class MeterReadingCheck(Base):
    """A reading that was compared for a firm with the one that the register then had."""

    __tablename__ = "meter_reading_check"

    utility: Mapped[str] = mapped_column(primary_key=True)
    firm_id: Mapped[str] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)
    stored: Mapped[float] = mapped_column(Double, primary_key=True)
    reading: Mapped[float] = mapped_column(Double, primary_key=True)


class MeterJob(Base):
    """A closed case whose meter work was accepted. Reopening the case deletes it."""

    __tablename__ = "meter_job"
    __table_args__ = (
        Index("ix_meter_job_waiting", "utility", postgresql_where=text("is_waiting")),
    )

    case_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    done_on: Mapped[date | None]
    missing: Mapped[list[MeterWorkField]] = mapped_column(ARRAY(Text))
    line: Mapped[MeterSwapView | None] = mapped_column(Json(MeterSwapView))
    """What the job says, once it is complete. The register has its facts once it is billed."""
    repeats: Mapped[str] = mapped_column(default="")
    """The number of the case that has billed the same job, while this one's line is held back."""
    is_waiting: Mapped[bool]
    """Whether billing lacks a complete line, and staff have not said that it needs none."""

    @property
    def is_billed(self) -> bool:
        return self.line is not None and not self.repeats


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
    export: Mapped[int | None]
    sequence: Mapped[int | None] = mapped_column(
        BigInteger, server_default=text("nextval('meter_swap_sequence'::regclass)")
    )
    """The order in which lines arose. None for those of 0.4, which come first."""


class MeterSwapExport(Base):
    """An export. It outlives its cases, so that its number is never reused."""

    __tablename__ = "meter_export"

    utility: Mapped[str] = mapped_column(primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    swaps: Mapped[int]
