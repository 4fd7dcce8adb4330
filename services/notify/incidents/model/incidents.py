"""Tables for incidents and their logs."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.dialects.postgresql import ARRAY
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.contract.types.incidents import IncidentCause, IncidentState, LogKind
from services.notify.directory.base import Base

GNR, BNR = (f"(report #>> '{{place,{part}}}')" for part in ("gnr", "bnr"))
LAT, LON = (f"(CAST(report #>> '{{place,{part}}}' AS double precision))" for part in ("lat", "lon"))
CASE_ID = "(facts ->> 'case_id')"
ADDRESS_KEY = "lower(replace(split_part(report #>> '{place,address}', ',', 1), ' ', ''))"
"""SQL for the street and house number, in lower case and without spaces."""
REPORTER_PHONE = "(report #>> '{reporter,phone}')"
WORDS = "report_words(report)"
"""SQL for the words of the report's place, reporter and description; a migration defines it."""


class Incident(Base):
    """An emergency report and its handling. `escalate_at` is when the next phone is paged."""

    __tablename__ = "incident"
    __table_args__ = (
        Index("ix_incident_list", "utility", "reported_at"),
        Index("ix_incident_plot", "utility", text(GNR), text(BNR)),
        Index("ix_incident_outages", "outage_ids", postgresql_using="gin"),
        Index("ix_incident_case", "utility", text(CASE_ID)),
        Index("ix_incident_address", "utility", text(ADDRESS_KEY)),
        Index("ix_incident_reporter", "utility", text(REPORTER_PHONE)),
        Index("ix_incident_words", text(WORDS), postgresql_using="gin"),
        Index("ix_incident_position", "utility", text(LAT), text(LON)),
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
    """The number of reports from the reporter's network within ten minutes, including this one."""
    state: Mapped[IncidentState] = mapped_column(Text)
    rung_steps: Mapped[int]
    """The number of escalation steps that have been paged."""
    texted_steps: Mapped[int]
    """The latest escalation step for which the incident had its own SMS."""
    called_with: Mapped[str | None]
    """The main incident of the latest call about this one; its own reference if called alone."""
    paged_at: Mapped[datetime | None]
    """When a provider first accepted a call or SMS about the incident."""
    called_at: Mapped[datetime | None]
    """When the latest call about the incident was queued."""
    escalate_at: Mapped[datetime | None]
    acknowledged_at: Mapped[datetime | None]
    acknowledged_by: Mapped[str | None]
    acknowledged_phone: Mapped[str | None]
    acknowledged_by_id: Mapped[str | None]
    asked_phone: Mapped[str | None]
    """The phone of the colleague who was asked to take over; cleared after a handover."""
    part_of: Mapped[str | None]
    """The incident that this one was merged into."""
    state_before: Mapped[IncidentState | None] = mapped_column(Text)
    """The state before the incident was last closed, restored on reopening."""
    resolved_at: Mapped[datetime | None]
    resolved_by: Mapped[str | None]
    note: Mapped[str | None]
    cause: Mapped[IncidentCause | None] = mapped_column(Text)
    facts: Mapped[dict[str, Any]]
    """The duty centre's findings, as a serialised `IncidentFacts`."""
    outage_ids: Mapped[list[str]] = mapped_column(ARRAY(Text), default=list, server_default="{}")
    located: Mapped[dict[str, Any] | None]
    """The `lat` and `lon` of the report's address, once staff have warned its residents."""
    traceparent: Mapped[str | None]
    """The report's W3C trace context, which delayed pages and escalations continue."""
    created_at: Mapped[datetime]


class IncidentEntry(Base):
    """An immutable entry in an incident's log."""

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
    """The entry's photo, if any, as a serialised `IncidentPhoto`."""
