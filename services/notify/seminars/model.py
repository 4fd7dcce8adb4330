"""Tables for seminars (fagdager), their slots, sign-ups and remarks."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import CheckConstraint, Index, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base


class Seminar(Base):
    """A one-day seminar; a draft until `published_at`."""

    __tablename__ = "seminar"
    __table_args__ = (UniqueConstraint("utility", "slug"), Index("ix_seminar_day", "day"))

    seminar_id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    slug: Mapped[str]
    revision: Mapped[int]
    changed_at: Mapped[datetime]
    title: Mapped[dict[str, Any]]
    about: Mapped[dict[str, Any]]
    venue: Mapped[dict[str, Any]]
    day: Mapped[date]
    answer_by: Mapped[date]
    published_at: Mapped[datetime | None]
    called_off_at: Mapped[datetime | None]
    called_off_why: Mapped[str]
    thanks: Mapped[dict[str, Any]]


class SeminarSlot(Base):
    """A session of a seminar.

    The totals of its sign-ups are stored here, so that a check constraint prevents overbooking.
    """

    __tablename__ = "seminar_slot"
    __table_args__ = (CheckConstraint("taken BETWEEN 0 AND capacity", name="seats"),)

    seminar_id: Mapped[SortedId] = mapped_column(primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime]
    capacity: Mapped[int]
    taken: Mapped[int]
    waiting: Mapped[int]
    came: Mapped[int]
    """The total attendance, including walk-ins."""
    walk_ins: Mapped[int]
    reminded_at: Mapped[datetime | None]
    professions: Mapped[list[Any]]
    programme: Mapped[list[Any]]


class SeminarSignUp(Base):
    """A firm's sign-up for a slot; on the waiting list until `seated_at` is set."""

    __tablename__ = "seminar_sign_up"
    __table_args__ = (UniqueConstraint("seminar_id", "slot", "firm_id"),)

    sign_up_id: Mapped[SortedId] = mapped_column(primary_key=True)
    seminar_id: Mapped[SortedId]
    slot: Mapped[int]
    firm_id: Mapped[str]
    firm_name: Mapped[str]
    firm_orgnr: Mapped[str]
    contact_id: Mapped[str]
    """The person who last edited the sign-up, and is notified. Empty if they have left."""
    headcount: Mapped[int]
    names: Mapped[list[Any]]
    needs: Mapped[str]
    questions: Mapped[str]
    seated_at: Mapped[datetime | None]
    came: Mapped[int | None]
    """The number of people who attended; None if not recorded."""


class SeminarOptOut(Base):
    """A firm that has unsubscribed from a utility's seminar invitations."""

    __tablename__ = "seminar_opt_out"

    utility: Mapped[str] = mapped_column(primary_key=True)
    firm_id: Mapped[str] = mapped_column(primary_key=True)


class SeminarRemark(Base):
    """Seminar feedback, or a handled sign-up question, which is stored under the sign-up's id."""

    __tablename__ = "seminar_remark"
    __table_args__ = (Index("ix_seminar_remark_seminar_id", "seminar_id"),)

    remark_id: Mapped[SortedId] = mapped_column(primary_key=True)
    seminar_id: Mapped[SortedId]
    firm_id: Mapped[str]
    firm_name: Mapped[str]
    person_id: Mapped[str]
    useful: Mapped[int | None]
    text: Mapped[str]
    answer: Mapped[str]
    settled_by: Mapped[str]
    """The person who answered or closed the remark; empty while it is open."""
    is_public: Mapped[bool]
