"""Tables of work orders and of each utility's order rules."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any, Literal

from sqlalchemy import (
    Double,
    ForeignKey,
    Index,
    Text,
    UniqueConstraint,
    literal_column,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, column_property, mapped_column

from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.contract.types.orders import Crew, OrderDetails, OrderEntry, OrderRule
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.domain.order_moves import UPCOMING
from services.cases.domain.withheld import Withheld
from services.cases.model.base import Base, Json
from services.cases.model.case import Case, withheld_of
from services.cases.model.case_indexes import PLACED_LAT, PLACED_LON
from services.cases.model.read_models import KnownFirm
from services.chassis.messages import Actor

ON_SITE = "(details ->> 'on_site')"
"""SQL for the name and phone number of an order's contact on site."""


def _coordinate(sql: str, case_id: Mapped[str]) -> Mapped[float | None]:
    """Map a coordinate of the order's case; null for a draft, which staff may not read."""
    found = select(literal_column(sql, Double)).where(Case.id == case_id, Case.status != "draft")
    return column_property(found.scalar_subquery(), expire_on_flush=False)


TURN_ON_STEP = 10_000
"""What a change of its turn-on adds to a shut-off's version, which otherwise counts its log."""


class WorkOrder(Base):
    """A work order on a case; modified only while its case is locked."""

    __tablename__ = "work_order"
    __table_args__ = (
        UniqueConstraint("utility", "number"),
        Index("ix_work_order_case_id", "case_id"),
        Index("ix_work_order_calendar", "utility", "starts_at"),
        Index("ix_work_order_water", "utility", postgresql_where=text("water IS NOT NULL")),
        Index("ix_work_order_unanswered", "starts_at", postgresql_where=text("status = 'sent'")),
        Index("ix_work_order_placed", "utility", "created_at"),
        Index("ix_work_order_firm", "utility", "firm_id", "starts_at"),
        Index("ix_work_order_place", text("pieces_of(place)"), postgresql_using="gin"),
        Index(
            "ix_work_order_phone",
            text(f"regexp_replace({ON_SITE}, '[^0-9]', '', 'g') gin_trgm_ops"),
            postgresql_using="gin",
        ),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column()
    number: Mapped[str]
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"))
    withheld: Mapped[Withheld | None] = withheld_of(case_id)
    case_number: Mapped[str | None] = column_property(
        select(Case.number).where(Case.id == case_id).scalar_subquery(), expire_on_flush=False
    )
    applicant_id: Mapped[str | None] = column_property(
        select(Case.firm_id).where(Case.id == case_id).scalar_subquery(), expire_on_flush=False
    )
    """The firm that currently owns the case, which may differ from the firm that ordered."""
    case_stage: Mapped[str | None] = column_property(
        select(Case.stage).where(Case.id == case_id).scalar_subquery(), expire_on_flush=False
    )
    firm_id: Mapped[str] = mapped_column()
    firm_status: Mapped[str | None] = column_property(
        select(KnownFirm.status)
        .where(KnownFirm.firm_id == firm_id, KnownFirm.utility == utility)
        .scalar_subquery(),
        expire_on_flush=False,
    )
    firm: Mapped[FirmRef] = mapped_column(Json(FirmRef))
    """The ordering firm with its name at the time, or the applicant once that firm has left."""
    placed_by: Mapped[FirmRef | None] = mapped_column(Json(FirmRef))
    """The firm that pays for the order; None means `firm`."""
    contact: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
    kind: Mapped[OrderKind] = mapped_column(Text)
    status: Mapped[OrderStatus] = mapped_column(Text)
    urgent: Mapped[bool]
    place: Mapped[str]
    lat: Mapped[float | None] = _coordinate(PLACED_LAT, case_id)
    lon: Mapped[float | None] = _coordinate(PLACED_LON, case_id)
    zone: Mapped[str]
    crew: Mapped[str] = mapped_column(default="")
    """Code of the booked crew; empty if the zone has no crews configured."""
    starts_at: Mapped[datetime | None]
    ends_at: Mapped[datetime | None]
    earliest: Mapped[date | None]
    details: Mapped[OrderDetails] = mapped_column(Json(OrderDetails))
    written_by: Mapped[dict[str, Any]] = mapped_column(default=dict, server_default="{}")
    """The firm that wrote each of the details' `texts`."""
    radius_metres: Mapped[int | None]
    """How far from the property a shut-off reaches, if the firm has stated it."""
    outage_ids: Mapped[list[str]] = mapped_column(JSONB, default=list, server_default="[]")
    """The ids of the shut-offs that a turn-on ends; for a shut-off, its own."""
    water: Mapped[Literal["off", "left_off"] | None] = mapped_column(Text)
    """What `CaseOutage` derives for a shut-off, stored so that lists can filter on it."""
    wasted_trips: Mapped[int] = mapped_column(default=0)
    turn_on_changes: Mapped[int] = mapped_column(default=0, server_default="0")
    """How often a turn-on of this shut-off has changed."""
    reminded_at: Mapped[datetime | None]
    """When the zone was last reminded to answer for the present window."""
    log: Mapped[list[OrderEntry]] = mapped_column(Json(list[OrderEntry]), default=list)
    created_at: Mapped[datetime]

    @property
    def version(self) -> int:
        return self.turn_on_changes * TURN_ON_STEP + len(self.log)

    @property
    def changed_at(self) -> datetime:
        """Time of the order's latest change."""
        return self.log[-1].at if self.log else self.created_at

    @property
    def is_held(self) -> bool:
        """Whether the work is to come and its case must wait. Water is always turned back on."""
        is_to_come = self.kind != "turn_on" and self.status in {*UPCOMING, "postponed"}
        return is_to_come and self.case_stage == "held"

    def is_missed(self, now: datetime) -> bool:
        """Return whether the order's window has passed without an answer from the zone."""
        return self.status == "sent" and self.ends_at is not None and self.ends_at <= now

    def shows_suspension_to(self, actor: Actor) -> bool:
        """Return whether the firm is suspended, and the actor is staff."""
        return actor.audience == "operator" and self.firm_status == "suspended"


class KnownOutage(Base):
    """The latest fact about an outage at an incident, from notify's events."""

    __tablename__ = "known_outage"

    utility: Mapped[str] = mapped_column(primary_key=True)
    incident: Mapped[str] = mapped_column(primary_key=True)
    outage_id: Mapped[str] = mapped_column(primary_key=True)
    fact: Mapped[str]
    at: Mapped[datetime]


class OrderSetup(Base):
    """A utility's order rules.

    The row is locked while booking a time window, to prevent double booking.
    """

    __tablename__ = "order_setup"

    utility: Mapped[str] = mapped_column(primary_key=True)
    kinds: Mapped[dict[OrderKind, OrderRule]] = mapped_column(Json(dict[OrderKind, OrderRule]))
    """The utility's overrides of the defaults in `catalogue/orders.yaml`."""
    closed: Mapped[list[date]] = mapped_column(Json(list[date]))
    crews: Mapped[list[Crew]] = mapped_column(Json(list[Crew]))
    year: Mapped[int]
    """Year of the latest order number; `last` is its sequence number."""
    last: Mapped[int]
