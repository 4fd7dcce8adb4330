"""Dates and durations of single cases, for the case export."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import select, text
from sqlalchemy.orm import Session

from services.cases.contract.types.reports import CaseTiming
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import ENDED, UNANSWERED
from services.cases.fees import charges
from services.cases.model import Case, HandlingRound
from services.cases.store.access import visible
from services.chassis.db.work import Work

# An import's history entry has the time of the import. Until the case changes again, `updated_at`
# holds the end date of the imported file, or the date of receipt if the file had none.
_ENDED_AT = text("""
SELECT DISTINCT ON (c.id) c.id,
    CASE WHEN entry.action <> 'bring_over' THEN entry.at
        WHEN c.updated_at < entry.at THEN nullif(c.updated_at, c.received_at) END AS at
FROM (
    SELECT case_id, sequence, at, action, status,
        lag(status) OVER (PARTITION BY case_id ORDER BY sequence) AS before
    FROM case_history WHERE case_id = ANY(:ids)) AS entry
JOIN "case" AS c ON c.id = entry.case_id
WHERE entry.status IS DISTINCT FROM entry.before ORDER BY c.id, entry.sequence DESC
""")


def of_cases(work: Work, case_ids: Sequence[str]) -> dict[str, CaseTiming]:
    """Return the timings of those of the cases that the actor may see."""
    session, today = work.session, local_day(work.now)
    found = session.execute(
        select(Case.id, Case.status, Case.decision).where(
            Case.id.in_(case_ids), visible(work.actor)
        )
    ).all()
    rounds = select(HandlingRound).where(HandlingRound.case_id.in_(case_ids))
    latest = {row.case_id: row for row in session.scalars(rounds.order_by(HandlingRound.sequence))}
    ended_at = _ended_at(session, [case.id for case in found if case.status in ENDED])
    timings, charged = {}, charges.charged(work, case_ids)
    for case in found:
        timing = _of_round(latest[case.id], today) if case.id in latest else CaseTiming()
        decided_at = case.decision.decided_at if case.decision else None
        closed_at = ended_at.get(case.id)
        timings[case.id] = timing.model_copy(
            update={
                "decided_on": local_day(decided_at) if decided_at else timing.decided_on,
                "charged_ore": charged.get(case.id, 0),
                "closed_on": local_day(closed_at) if closed_at else None,
            }
        )
    return timings


def _of_round(row: HandlingRound, today: date) -> CaseTiming:
    firm_days = row.firm_days + ((today - row.paused_on).days if row.paused_on else 0)
    return CaseTiming(
        decided_on=None if row.outcome in UNANSWERED else row.ended_on,
        utility_days=((row.ended_on or today) - row.started_on).days - firm_days,
        firm_days=firm_days,
        within_deadline=row.within_deadline,
    )


def _ended_at(session: Session, case_ids: Sequence[str]) -> dict[str, datetime | None]:
    """Return when each case last entered its current status, or None if that is unknown."""
    return {row.id: row.at for row in session.execute(_ENDED_AT, {"ids": list(case_ids)})}
