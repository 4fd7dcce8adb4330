"""Periodic tasks of decisions."""

from __future__ import annotations

from services.cases.case import deemed_grant
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.absences import StandInBegan
from services.cases.contract.events.decisions import DeemedGrantWarned
from services.cases.contract.events.waiting import (
    InterimAnswerGiven,
)
from services.cases.domain.deadlines import local_day
from services.cases.store import (
    absences,
    due,
)
from services.chassis.db.work import Work
from services.chassis.norway import start_of_day

WARNING_DAYS = (0, 5, 14)


def warn_of_deemed_grants(work: Work) -> int:
    """Warn staff before an application counts as granted, and when it may. Checks once a day."""
    rows = due.lock_deemed_grants(work.session, start_of_day(local_day(work.now)))
    for row in rows:
        case, row.deemed_checked_at = lock_as_system(work, row), work.now
        if (grant := deemed_grant.refresh(case)) is None:
            continue
        left = (local_day(grant.at) - local_day(work.now)).days
        stage = next((f"{grant.at:%F}:{days}" for days in WARNING_DAYS if left <= days), None)
        if stage and stage != row.deemed_warning:
            row.deemed_warning = stage
            case.emit(DeemedGrantWarned, grant=grant)
    return len(rows)


def give_interim_answers(work: Work) -> int:
    """Send an interim answer (foreløpig svar) with the expected date to firms after one month.

    It is sent once, and only while the case waits on the utility (forvaltningsloven section 11 a).
    """
    rows = due.lock_interim_answers(work.session, work.now)
    for row in rows:
        case = lock_as_system(work, row)
        case.apply("answer_interim")
        row.interim_due_at = None
        appeal = row.appeal if row.status == "appealed" else None
        case.emit(
            InterimAnswerGiven,
            received_at=appeal.received_at if appeal else row.received_at,
            is_appeal=appeal is not None,
            expected_by=None if row.is_ex_officio else case.promise_answer(),
            given_at=work.now,
        )
    return len(rows)


def notify_stand_ins(work: Work) -> int:
    """Notify stand-ins that an absence has begun, with the count of pending proposals."""
    begun = absences.lock_unnotified(work.session, work.now)
    for absence in begun:
        absence.told_at = work.now
        event = StandInBegan(
            person_id=absence.person_id,
            name=absences.name(work.session, absence.person_id).name,
            stand_in=absences.name(work.session, absence.stand_in_id),
            ends_at=absence.ends_at,
            waiting=absences.count_waiting(work.session, absence.utility),
        )
        work.emit(event, utility=absence.utility)
    return len(begun)
