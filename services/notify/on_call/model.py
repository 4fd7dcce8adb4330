"""Tables for the on-call roster and escalation plans."""

from __future__ import annotations

from datetime import date, datetime, time
from typing import Any

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base
from services.notify.on_call.rules.roster import Line


class OnCallPhones(Base):
    """A utility's fallback phones, called in order if no one on the roster acknowledges.

    `revision` and `told_until` describe the schedule last published to the lifeline.
    """

    __tablename__ = "on_call"

    utility: Mapped[str] = mapped_column(primary_key=True)
    revision: Mapped[int]
    phones: Mapped[list[Any]]
    changed_at: Mapped[datetime]
    told_until: Mapped[datetime | None]


class DutyRotation(Base):
    """A rotation: people who take turns on an on-call tier until its next rotation starts.

    A removed or replaced rotation is retained, because past shifts are computed from it.
    """

    __tablename__ = "duty_rotation"
    __table_args__ = (Index("ix_duty_rotation_utility", "utility"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    line: Mapped[Line] = mapped_column(Text)
    begins_on: Mapped[date]
    hand_over: Mapped[time]
    days: Mapped[int]
    people: Mapped[list[Any]]
    saved_at: Mapped[datetime | None]
    removed_at: Mapped[datetime | None]


class DutyOverride(Base):
    """A temporary assignment of an on-call tier. Of overlapping overrides, the newest applies."""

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
    """A request that a colleague take a shift, optionally in exchange for one (`return_*`)."""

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
    """A utility's custom escalation plan for one severity."""

    __tablename__ = "escalation_plan"

    utility: Mapped[str] = mapped_column(primary_key=True)
    severity: Mapped[int] = mapped_column(primary_key=True)
    steps: Mapped[list[Any]]
    times: Mapped[int]
