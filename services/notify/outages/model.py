"""Tables of outages and their facts."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.outages import OutagePhase
from services.chassis.db.base import SortedId
from services.notify.contract.types.public_notices import OutageKind
from services.notify.directory.base import Base
from services.notify.outages.rules import FactKind, Source


class Outage(Base):
    """An interruption of supply, or an advisory. Its state is derived from its facts."""

    __tablename__ = "shut_off"
    __table_args__ = (
        Index("ix_outage_order", "of_order", unique=True),
        Index("ix_outage_off", "utility", postgresql_where=text("phase = 'off' AND is_tracked")),
    )

    id: Mapped[str] = mapped_column("order_id", primary_key=True)
    utility: Mapped[str]
    kind: Mapped[OutageKind] = mapped_column(Text)
    place: Mapped[str] = mapped_column(default="")
    """The street of its order."""
    phase: Mapped[str] = mapped_column(default="")
    """`phase_of` after the latest change, stored so that lists can filter on it."""
    is_tracked: Mapped[bool] = mapped_column(default=False)
    """Whether an order or an incident will record its end. Others end with their notice."""
    starts_at: Mapped[datetime | None]
    ends_at: Mapped[datetime | None]
    """The times as last applied. A notice differs from them where staff have edited it."""
    matter: Mapped[str | None]
    """The id of its first notice, which may be a draft or have been discarded."""
    to_firms: Mapped[bool] = mapped_column(default=False)
    """Whether staff chose to mail the notice to firms; automatic updates do the same."""
    order_id: Mapped[str | None] = mapped_column("of_order")
    revision: Mapped[int] = mapped_column(default=0)
    order_phase: Mapped[OutagePhase] = mapped_column(Text, default="")
    """The case's revision, and the phase that the order's own facts then led to."""


class OutageFact(Base):
    """Something that happened to an outage. Facts are never changed."""

    __tablename__ = "outage_fact"
    __table_args__ = (Index("ix_outage_fact_outage", "outage_id"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    outage_id: Mapped[str] = mapped_column(ForeignKey("shut_off.order_id", ondelete="CASCADE"))
    at: Mapped[datetime]
    """When it happened, which is before it was stored if its event was late."""
    kind: Mapped[FactKind] = mapped_column(Text)
    source: Mapped[Source] = mapped_column(Text)
    source_id: Mapped[str]
    part: Mapped[str] = mapped_column(default="")
    """The name of the part that an `on` or `undone` concerns; empty for the whole area."""
    shapes: Mapped[list[Any]] = mapped_column(default=list)
    """The polygons of that part, or else of the area from now on; empty to retain the area."""
