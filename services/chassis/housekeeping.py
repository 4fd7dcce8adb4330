"""Operations common to all services; each service's contract subclasses their requests."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import ColumnElement

from services.chassis.db import own_data, parked_events, restores, trail
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.messages.housekeeping import (
    CanaryReply,
    CanaryRequest,
    ListParkedRequest,
    ParkedEvents,
    ReplayParkedRequest,
)
from services.chassis.messages.own_data import ExportMineRequest, OwnEntries
from services.chassis.messages.restores import Findings, ListFindingsRequest
from services.chassis.messages.trail import (
    FollowAuditLogRequest,
    ListActivityRequest,
    ListTrailRequest,
    TrailPage,
)


def canary(request: CanaryRequest, work: Work) -> CanaryReply:
    """Reply without any query, to prove that the service consumes and answers RPC calls."""
    del work
    return CanaryReply(service=request.served_by())


def list_parked(_request: ListParkedRequest, work: Work) -> ParkedEvents:
    """List the events that failed every attempt, newest first."""
    return parked_events.list_of(work.session, work.actor.utility)


def replay_parked(request: ReplayParkedRequest, work: Work) -> Nothing:
    """Retry a parked event, and record who requested it in the audit log.

    Raises NoSuchParkedEvent if it was already replayed.
    """
    parked_events.replay(work.session, request.event_id, work.actor.utility, work.now)
    work.record("event_replayed", chain=f"inbox:{request.event_id}", facts={})
    return Nothing()


def list_findings(request: ListFindingsRequest, work: Work) -> Findings:
    return restores.page_findings(work, request.cursor)


@dataclass(frozen=True)
class Records:
    """A service's personal data export and audit log operations.

    Callers query the identity service first, which records the export or the read in its audit log.
    """

    sections: Sequence[own_data.Section]
    chain_names: trail.Names
    conditions: tuple[ColumnElement[bool], ...] = ()
    """SQL conditions for the audit entries that the utility's staff may read."""

    def export_mine(self, request: ExportMineRequest, work: Work) -> OwnEntries:
        """Return a page of the personal data that the service stores about the caller."""
        return own_data.page(work.session, work.actor, self.sections, request)

    def list_activity(self, request: ListActivityRequest, work: Work) -> TrailPage:
        return trail.list_activity(work.session, work.actor, request, self.chain_names)

    def list_trail(self, request: ListTrailRequest, work: Work) -> TrailPage:
        """List the utility's audit log in this service, newest first."""
        return trail.page(
            work.session, work.actor.utility, request, self.chain_names, *self.conditions
        )

    def follow_audit_log(self, request: FollowAuditLogRequest, work: Work) -> TrailPage:
        return trail.follow(work.session, work.actor.utility, request, work.now, *self.conditions)
