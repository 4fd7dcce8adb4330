"""Rebuilding of rounds that the previous release did not record while an upgrade ran."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import Session

from services.cases.contract.types.enums import Status
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import EX_OFFICIO
from services.cases.model import Case, CaseHistory, HandlingRound
from services.cases.store import case_types, cases, clocks, handling_rounds

BATCH = 200


def list_outdated(session: Session, utility: str, since: datetime) -> Sequence[str]:
    """List cases changed after `since` whose rounds do not match their status."""
    own = HandlingRound.case_id == Case.id
    is_open = exists().where(own, HandlingRound.ended_on.is_(None))
    is_paused = exists().where(own, HandlingRound.paused_on.is_not(None))
    was_received = exists().where(CaseHistory.case_id == Case.id, CaseHistory.status == "received")
    outdated = select(Case.id).where(
        Case.utility == utility,
        Case.submitted_at.is_not(None),
        Case.updated_at > since,
        Case.lifecycle.not_in(EX_OFFICIO),
        or_(
            is_open != Case.status.in_(BEING_HANDLED),
            is_paused != (Case.status == "information_requested"),
            ~exists().where(own) & was_received,
        ),
    )
    return session.scalars(outdated.limit(BATCH)).all()


def rebuild(session: Session, case: Case) -> None:
    """Replace the rounds of a locked case by replaying its history."""
    rule = case_types.get(session, case.type, case.type_version).definition.deadline
    handling_rounds.delete_of(session, [case.id])
    before: Status = "draft"
    for entry in cases.list_history(session, case.id):
        if entry.action == "bring_over":
            handling_rounds.delete_of(session, [case.id])  # a later import replaces an earlier one
            handling_rounds.start_imported(session, case, entry.sequence, entry.at, entry.status)
        elif entry.status != before:
            deadline = clocks.deadline_before(session, case, rule, entry.at)
            change = handling_rounds.StatusChange(
                entry.sequence, entry.at, before, entry.status, deadline
            )
            handling_rounds.record(session, case, change)
        before = entry.status
