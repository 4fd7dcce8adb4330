"""What every service answers in the same way; each contract subclasses the requests."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import ColumnElement

from services.chassis.db import own_data, parked_events, trail
from services.chassis.db.work import Work
from services.chassis.messages import Nothing, RoleMissing
from services.chassis.messages.housekeeping import (
    CanaryReply,
    CanaryRequest,
    ListParkedRequest,
    ParkedEvents,
    ReplayParkedRequest,
)
from services.chassis.messages.own_data import ExportMineRequest, OwnEntries
from services.chassis.messages.trail import ListActivityRequest, ListTrailRequest, TrailPage


def canary(request: CanaryRequest, work: Work) -> CanaryReply:
    """Shows that the service consumes and answers; nothing is looked up."""
    del work
    return CanaryReply(service=request.served_by())


def list_parked(request: ListParkedRequest, work: Work) -> ParkedEvents:
    """Events no attempt could handle, newest first. Raises RoleMissing."""
    del request
    _ensure_role(work, "administrator")
    return parked_events.list_of(work.session, work.actor.utility)


def replay_parked(request: ReplayParkedRequest, work: Work) -> Nothing:
    """Give a parked event one more round of attempts; the trail says who did.

    Raises RoleMissing, and NoSuchParkedEvent for the second of two.
    """
    _ensure_role(work, "administrator")
    parked_events.replay(work.session, request.event_id, work.actor.utility, work.now)
    work.record("event_replayed", chain=f"inbox:{request.event_id}", facts={})
    return Nothing()


@dataclass(frozen=True)
class Records:
    """What a service stores of people, and its part of the audit trail.

    Identity is asked first for either, and records that somebody took it out or looked.
    """

    sections: Sequence[own_data.Section]
    chain_names: trail.Names
    conditions: tuple[ColumnElement[bool], ...] = ()
    """Which entries of the trail the utility's staff may read."""

    def export_mine(self, request: ExportMineRequest, work: Work) -> OwnEntries:
        """What the service stores of the caller."""
        return own_data.page(work.session, work.actor, self.sections, request)

    def list_activity(self, request: ListActivityRequest, work: Work) -> TrailPage:
        """What the caller has done in the service, newest first."""
        return trail.list_activity(work.session, work.actor, request, self.chain_names)

    def list_deeds(self, request: ListActivityRequest, work: Work) -> TrailPage:
        """Deprecated name of `list_activity`."""
        return self.list_activity(request, work)

    def list_trail(self, request: ListTrailRequest, work: Work) -> TrailPage:
        """The utility's part of the trail, newest first. Raises RoleMissing."""
        _ensure_role(work, "administrator", "auditor")
        return trail.page(
            work.session, work.actor.utility, request, self.chain_names, *self.conditions
        )


def _ensure_role(work: Work, *roles: str) -> None:
    if work.actor.audience != "operator" or not work.actor.has(*roles):
        raise RoleMissing(needs=list(roles))
