"""Queries for the cases that have reported a meter number."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy import Select, exists, func, literal_column, select, text
from sqlalchemy.orm import Session

from services.cases.catalogue.warnings import NEW_METER, OLD_METER, removes_old_meter
from services.cases.contract.types.enums import Status
from services.cases.domain.statuses import ENDED
from services.cases.meters.model import MeterJob
from services.cases.model import Case
from services.cases.model.case_indexes import answer_to, field_of

VOID: frozenset[Status] = ENDED - {"closed"}
"""Statuses in which a case's report no longer counts, so that it can be sent again."""
NOT_GRANTED = ("refused", "dismissed")
"""Outcomes that also void a report when the case has since been closed or appealed."""
WORK_NOT_DONE = exists().where(
    MeterJob.case_id == Case.id,
    MeterJob.line.is_(None),
    MeterJob.done_on.is_(None) | ~MeterJob.is_waiting,
)
"""Holds for a case that was closed without a day of the work, or marked as not for billing."""
MAX_REPORTS = 10
"""How many of a meter's latest reports are read per field."""


class MeterReport(NamedTuple):
    """A case that reported a meter as fitted or as removed."""

    case: Case
    fitted: bool


def is_void(case: Case) -> bool:
    """Return whether the case's answers no longer count. `select_reports` has the same rule."""
    outcome = case.decision and case.decision.outcome
    return case.status in VOID or case.stage == "not_accepted" or outcome in NOT_GRANTED


def find_last_report(session: Session, case: Case, number: str) -> MeterReport | None:
    """Return the meter's latest report in any firm's case submitted before `case`, or None."""
    fittings = session.scalars(select_reports(case, NEW_METER, number).limit(1))
    reports = [MeterReport(each, fitted=True) for each in fittings]
    removals = session.scalars(select_reports(case, OLD_METER, number).limit(MAX_REPORTS))
    reports += [
        MeterReport(each, fitted=False) for each in removals if removes_old_meter(each.by_role)
    ]
    return max(reports, key=lambda report: report.case.sent_order, default=None)


def select_reports(case: Case, role: str, number: str) -> Select[Case]:
    """Select the earlier cases with the number in a meter field, newest first.

    The role is inlined, because PostgreSQL cannot match a parameter to an expression index.
    """
    earlier = Case.submitted_at < case.submitted_at if case.submitted_at else None
    return (
        select(Case)
        .where(
            Case.utility == case.utility,
            Case.submitted_at.is_not(None) if earlier is None else earlier,
            text(f"form ? {field_of(role)}"),
            literal_column(f"meter_key({answer_to(role)})") == func.meter_key(number),
            Case.status.not_in(VOID),
            Case.stage.is_distinct_from("not_accepted"),
            func.coalesce(literal_column("decision ->> 'outcome'"), "").not_in(NOT_GRANTED),
            ~WORK_NOT_DONE,
        )
        .order_by(Case.submitted_at.desc())
    )
