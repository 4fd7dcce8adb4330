"""Tables from which handling times are reported. Both are derived from the cases' histories."""

from __future__ import annotations

from datetime import date

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.enums import Status
from services.cases.model.base import Base
from services.chassis.db.pending import APPENDABLE


class HandlingRound(Base):
    """One period from the receipt or reopening of a case to its answer or end.

    Dates are in Oslo. The indexes cover the report's queries, which never read the wide `case`
    table for finished rounds.
    """

    __tablename__ = "handling_round"
    __table_args__ = (
        Index("ix_handling_round_started", "utility", "started_on", postgresql_include=["type"]),
        Index(
            "ix_handling_round_ended",
            *("utility", "ended_on"),
            postgresql_include=[
                *("type", "started_on", "firm_days", "outcome", "within_deadline"),
                *("untaken_days", "opinion_days", "approval_days"),
            ],
            postgresql_where=text("ended_on IS NOT NULL"),
        ),
        Index(
            "ix_handling_round_without_stages",
            "ended_on",
            postgresql_where=text("ended_on IS NOT NULL AND untaken_days IS NULL"),
        ),
        Index(
            "ix_handling_round_open",
            "utility",
            postgresql_include=["case_id", "started_on"],
            postgresql_where=text("ended_on IS NULL"),
        ),
        {"info": APPENDABLE},
    )

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    sequence: Mapped[int] = mapped_column(primary_key=True)
    """Sequence number of the history entry that started the round."""
    utility: Mapped[str]
    type: Mapped[str]
    started_on: Mapped[date]
    ended_on: Mapped[date | None]
    outcome: Mapped[Status | None] = mapped_column(Text)
    """The status that ended the round."""
    firm_days: Mapped[int]
    """Days spent waiting for the firm's answers to deficiency letters, up to `paused_on`."""
    paused_on: Mapped[date | None]
    """While the case waits for the firm: the day from which that wait is not in `firm_days`."""
    within_deadline: Mapped[bool | None]
    """Whether the answer met the deadline; None without an answer or a deadline."""
    untaken_days: Mapped[int | None]
    """With the next two, a cache that `store/stages.py` fills after the round has ended."""
    opinion_days: Mapped[int | None]
    approval_days: Mapped[int | None]


class PublishedHandlingTime(Base):
    """A case type's handling time for the public catalogue, precomputed by a periodic task."""

    __tablename__ = "published_handling_time"

    utility: Mapped[str] = mapped_column(primary_key=True)
    type: Mapped[str] = mapped_column(primary_key=True)
    cases: Mapped[int]
    median_days: Mapped[int]
    p90_days: Mapped[int]
