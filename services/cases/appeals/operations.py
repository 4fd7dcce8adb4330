"""Operations for appeals against decisions (klage, forvaltningsloven chapter VI)."""

from __future__ import annotations

from services.cases.appeals import steps
from services.cases.appeals.steps import handle_appeal, start_appeal
from services.cases.case import on_behalf
from services.cases.case.locked import LockedCase
from services.cases.contract.events.appeals import AppealPrepared
from services.cases.contract.operations.appeals import (
    AdmitAppeal,
    AppealDecision,
    ConfirmTimely,
    OverturnDecision,
    PrepareAppeal,
    PreviewAppealLetter,
    RejectAppeal,
    SendOnAppeal,
    UpholdDecision,
    WithdrawAppeal,
)
from services.cases.contract.types.case import CaseView
from services.cases.domain.deadlines import local_day
from services.cases.store import documents
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest


def appeal_decision(request: AppealDecision, work: Work) -> CaseView:
    """Appeal a decision, also during a freeze. A late appeal must be admitted by an approver.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, NothingToAppeal, DocumentNotReady.
    """
    case = on_behalf.load(work, request)
    case.ensure_open("appeal")
    on_behalf.ensure_received_after(case, case.row.decided_at, "received_before_decision")
    if day := request.posted_on:
        decided_on = local_day(case.row.decided_at or work.now)
        if not (case.registered and decided_on <= day <= case.registered.received_on):
            raise InvalidRequest(errors=[FieldError(field="posted_on", code="posted_on_range")])
    documents.mark_submitted(work, request.case_id, request.document_ids)
    start_appeal(case, request.text, request.document_ids, posted_on=request.posted_on)
    return case.view()


def withdraw_appeal(request: WithdrawAppeal, work: Work) -> CaseView:
    """Withdraw the firm's appeal; the decision remains in force.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = on_behalf.load(work, request)
    changes = {"state": "withdrawn", "settled_at": work.now}
    handle_appeal(case, "withdraw_appeal", "withdrawn", request.reason, **changes)
    return case.view()


def confirm_timely(request: ConfirmTimely, work: Work) -> CaseView:
    """Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere."""
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "confirm_timely", "timely", request.reason, state="in_time")
    return case.view()


def admit_appeal(request: AdmitAppeal, work: Work) -> CaseView:
    """Admit a late appeal as if it were on time (forvaltningsloven section 31).

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "admit_appeal", "admitted", request.reason, state="admitted")
    return case.view()


def reject_appeal(request: RejectAppeal, work: Work) -> CaseView:
    """Dismiss an appeal without considering its merits; the decision remains in force.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, and AppealElsewhere once it is forwarded.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "reject_appeal", "rejected", request.reason, settled_at=work.now)
    return case.view()


def prepare_appeal(request: PrepareAppeal, work: Work) -> CaseView:
    """Maintain the decision and write the cover letter for forwarding to the appeal body.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, and AppealElsewhere for a late appeal.
    """
    case = LockedCase.load(work, request.case_id)
    steps.prepare_appeal(case, request.letter, request.reason)
    return case.view()


def preview_appeal_letter(request: PreviewAppealLetter, work: Work) -> AppealPrepared:
    return work.rehearse(lambda: prepare_appeal(request.move, work), AppealPrepared)


def send_on_appeal(request: SendOnAppeal, work: Work) -> CaseView:
    """Record that the appeal was forwarded to the appeal body, and stop the processing-time clock.

    Raises CaseNotFound, RoleMissing, ActionNotOpen until the cover letter is written, and
    AppealElsewhere for a late appeal.
    """
    case = LockedCase.load(work, request.case_id)
    reason = request.reason or (case.appeal.reason if case.appeal else "")
    changes = {"state": "sent_on", "sent_on_at": work.now}
    handle_appeal(case, "send_on_appeal", "sent_on", reason, **changes)
    return case.view()


def overturn_decision(request: OverturnDecision, work: Work) -> CaseView:
    """Record that the utility or the appeal body overturned the decision; a new one is required.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, and AppealElsewhere for a late appeal.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "overturn_decision", "overturned", request.reason, settled_at=work.now)
    return case.view()


def uphold_decision(request: UpholdDecision, work: Work) -> CaseView:
    """Record that the appeal body upheld the decision.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "uphold_decision", "upheld", request.reason, settled_at=work.now)
    return case.view()
