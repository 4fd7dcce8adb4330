"""Emergencies."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.contract.types.incidents import IncidentCause, IncidentState, LogKind
from services.notify.directory.base import Base


class Incident(Base):
    """An emergency report and what was done with it. `escalate_at` rings the next phone."""

    __tablename__ = "incident"
    __table_args__ = (
        Index("ix_incident_list", "utility", "reported_at"),
        Index(
            "ix_incident_escalate",
            "escalate_at",
            postgresql_where=text("escalate_at IS NOT NULL"),
        ),
        Index("ix_incident_part_of", "part_of", postgresql_where=text("part_of IS NOT NULL")),
        Index("ix_incident_source", "utility", "source", postgresql_where=text("source <> ''")),
        Index(
            "ix_incident_called_with",
            "called_with",
            postgresql_where=text("called_with IS NOT NULL"),
        ),
    )

    reference: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    reported_at: Mapped[datetime]
    severity: Mapped[int]
    report: Mapped[dict[str, Any]]
    source: Mapped[str]
    source_count: Mapped[int]
    """As in the report."""
    state: Mapped[IncidentState] = mapped_column(Text)
    rung_steps: Mapped[int]
    """How many times somebody was rung because of it."""
    texted_steps: Mapped[int]
    """For how many of those it was texted in its own words."""
    called_with: Mapped[str | None]
    """The first incident of the latest call that told of this one: itself when it was alone."""
    paged_at: Mapped[datetime | None]
    """When a provider first had a call or text about it."""
    called_at: Mapped[datetime | None]
    """When the latest call about it was decided on."""
    escalate_at: Mapped[datetime | None]
    acknowledged_at: Mapped[datetime | None]
    acknowledged_by: Mapped[str | None]
    acknowledged_phone: Mapped[str | None]
    acknowledged_by_id: Mapped[str | None]
    asked_phone: Mapped[str | None]
    """Of a colleague who was asked to take over, until somebody does."""
    part_of: Mapped[str | None]
    """The incident it was joined to."""
    state_before: Mapped[IncidentState | None] = mapped_column(Text)
    """How far the work had come when it was closed last."""
    resolved_at: Mapped[datetime | None]
    resolved_by: Mapped[str | None]
    note: Mapped[str | None]
    cause: Mapped[IncidentCause | None] = mapped_column(Text)
    facts: Mapped[dict[str, Any]]
    """`IncidentFacts`: what has been found out."""
    created_at: Mapped[datetime]


class IncidentEntry(Base):
    """What somebody did about an incident, or wrote of it; never changed."""

    __tablename__ = "incident_entry"
    __table_args__ = (Index("ix_incident_entry_reference", "reference", "at"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    reference: Mapped[str] = mapped_column(
        ForeignKey("incident.reference", deferrable=True, initially="DEFERRED")
    )
    at: Mapped[datetime]
    kind: Mapped[LogKind] = mapped_column(Text)
    by_name: Mapped[str]
    text: Mapped[str]
    photo: Mapped[dict[str, Any] | None]
    """`IncidentPhoto`, where the entry is one."""
