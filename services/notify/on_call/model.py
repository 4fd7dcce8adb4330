"""Who is on call, and whom an incident rings."""

from __future__ import annotations

from datetime import date, datetime, time
from typing import Any

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base
from services.notify.on_call.rules.roster import Line


class OnCallPhones(Base):
    """Who a utility rings in an emergency when nobody on call takes it, in order.

    `revision` and `told_until` are of what the lifeline was told last.
    """

    __tablename__ = "on_call"

    utility: Mapped[str] = mapped_column(primary_key=True)
    revision: Mapped[int]
    phones: Mapped[list[Any]]
    changed_at: Mapped[datetime]
    told_until: Mapped[datetime | None]


class DutyRotation(Base):
    """People who take turns on a line from a day on, until the next rotation of the line begins."""

    __tablename__ = "duty_rotation"

    utility: Mapped[str] = mapped_column(primary_key=True)
    line: Mapped[Line] = mapped_column(Text, primary_key=True)
    begins_on: Mapped[date] = mapped_column(primary_key=True)
    hand_over: Mapped[time]
    days: Mapped[int]
    people: Mapped[list[Any]]


class DutyOverride(Base):
    """Somebody takes a line over for a while; the latest made counts."""

    __tablename__ = "duty_override"
    __table_args__ = (Index("ix_duty_override_utility", "utility", "ends_at"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    line: Mapped[Line] = mapped_column(Text)
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime]
    person_id: Mapped[str]
    made_by: Mapped[str]


class DutySwap(Base):
    """Somebody asks a colleague to take a shift, perhaps for one of theirs (`return_*`)."""

    __tablename__ = "duty_swap"
    __table_args__ = (Index("ix_duty_swap_utility", "utility", "ends_at"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    line: Mapped[Line] = mapped_column(Text)
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime]
    asked_by: Mapped[str]
    asked: Mapped[str]
    return_line: Mapped[Line | None] = mapped_column(Text)
    return_starts_at: Mapped[datetime | None]
    return_ends_at: Mapped[datetime | None]
    state: Mapped[str]


class EscalationPlan(Base):
    """How a utility rings about incidents of a severity, where it has chosen so."""

    __tablename__ = "escalation_plan"

    utility: Mapped[str] = mapped_column(primary_key=True)
    severity: Mapped[int] = mapped_column(primary_key=True)
    steps: Mapped[list[Any]]
    times: Mapped[int]
