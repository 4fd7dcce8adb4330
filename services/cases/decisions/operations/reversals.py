"""Operations by which the utility reverses its own decision (omgjøring)."""

from __future__ import annotations

from services.cases.appeals.annulment import annul
from services.cases.case import records, step_records
from services.cases.case.locked import LockedCase
from services.cases.contract.events.decisions import ReversalHandled
from services.cases.contract.operations.reversals import (
    AnnounceReversal,
    DropReversal,
    ReverseDecision,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.decisions import Reversal
from services.cases.decisions.rules import ensure_may_reverse
from services.cases.domain.deadlines import FAR_AHEAD, local_day
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Question
from services.chassis.norway import end_of_day


def announce_reversal(request: AnnounceReversal, work: Work) -> CaseView:
    """Give advance notice (forvaltningsloven section 16). The case then waits on the utility.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, and InvalidRequest for the date.
    """
    case, day = LockedCase.load(work, request.case_id), request.respond_by
    case.ensure_open("announce_reversal")
    if not local_day(work.now) < day <= local_day(work.now + FAR_AHEAD):
        raise InvalidRequest(errors=[FieldError(field="respond_by", code="notice_period")])
    case.apply("announce_reversal", facts={"reason": request.reason, "until": day.isoformat()})
    _store(case, Reversal(reason=request.reason, at=work.now, respond_by=day))
    record = step_records.with_deadline(records.of_step(case.last_step), end_of_day(day))
    case.emit(
        ReversalHandled, step="announced", reason=request.reason, respond_by=day, record=record
    )
    return case.view()


def drop_reversal(request: DropReversal, work: Work) -> CaseView:
    """Raises CaseNotFound, RoleMissing, ActionNotOpen."""
    case = LockedCase.load(work, request.case_id)
    case.apply("drop_reversal", facts={"reason": request.reason})
    _store(case, None)
    record = records.of_step(case.last_step)
    case.emit(ReversalHandled, step="dropped", reason=request.reason, record=record)
    return case.view()


def reverse_decision(request: ReverseDecision, work: Work) -> CaseView:
    """Set the decision aside, with the same effects as a successful appeal.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, and InvalidRequest if the ground does not
    hold, an advance notice is lacking, or a question is not confirmed.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("reverse_decision")
    row = case.row
    notice = row.decision.reversal if row.decision else None
    reversal = Reversal(
        **request.model_dump(include={"reason", "ground", "notice_omitted"}),
        at=work.now,
        respond_by=notice.respond_by if notice else None,
    )
    ensure_may_reverse(reversal, is_unposted=row.awaits_notice)
    is_doubtful = request.ground == "no_detriment" and row.is_granted
    grounds = request.model_dump(include={"ground", "notice_omitted"}, exclude_none=True)
    case.apply(
        "reverse_decision",
        facts={"reason": request.reason, **grounds},
        asks=[Question("approval_is_lost", is_doubtful)],
    )
    _store(case, reversal)
    record = step_records.with_codes(records.of_step(case.last_step), grounds)
    annul(case, ReversalHandled, request.reason, step="reversed", record=record)
    return case.view()


def _store(case: LockedCase, reversal: Reversal | None) -> None:
    if decision := case.row.decision:
        case.row.decision = decision.model_copy(update={"reversal": reversal})
    case.update_turn()
