"""Appeals of decisions (klage, forvaltningsloven chapter VI)."""

from __future__ import annotations

from services.cases.appeals import steps
from services.cases.appeals.steps import handle_appeal, start_appeal
from services.cases.case.locked import LockedCase
from services.cases.contract.events.appeals import AppealPrepared
from services.cases.contract.operations.appeals import (
    AdmitAppeal,
    AppealDecision,
    OverturnDecision,
    PrepareAppeal,
    PreviewAppealLetter,
    RejectAppeal,
    SendOnAppeal,
    UpholdDecision,
    WithdrawAppeal,
)
from services.cases.contract.types.case import CaseView
from services.cases.store import documents
from services.chassis.db.work import Work


def appeal_decision(request: AppealDecision, work: Work) -> CaseView:
    """The firm appeals, also in a freeze; an appeal that is late waits for a leader.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, NothingToAppeal, DocumentNotReady.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("appeal")
    documents.mark_submitted(work, request.case_id, request.document_ids)
    start_appeal(case, request.text, request.document_ids)
    return case.view()


def withdraw_appeal(request: WithdrawAppeal, work: Work) -> CaseView:
    """The firm takes its appeal back; the decision stands.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = LockedCase.load(work, request.case_id)
    changes = {"state": "withdrawn", "settled_at": work.now}
    handle_appeal(case, "withdraw_appeal", "withdrawn", request.reason, **changes)
    return case.view()


def admit_appeal(request: AdmitAppeal, work: Work) -> CaseView:
    """A leader lets a late appeal in, as if it had come in time (forvaltningsloven section 31).

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "admit_appeal", "admitted", request.reason, state="admitted")
    return case.view()


def reject_appeal(request: RejectAppeal, work: Work) -> CaseView:
    """A leader rejects an appeal without trying it; the decision stands.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere once it was sent on.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "reject_appeal", "rejected", request.reason, settled_at=work.now)
    return case.view()


def prepare_appeal(request: PrepareAppeal, work: Work) -> CaseView:
    """The utility keeps its decision; the letter to the appeal body is written, to go with the
    documents of the case.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere for a late one.
    """
    case = LockedCase.load(work, request.case_id)
    steps.prepare_appeal(case, request.letter, request.reason)
    return case.view()


def preview_appeal_letter(request: PreviewAppealLetter, work: Work) -> AppealPrepared:
    """The letter as `prepare_appeal` would tell it now; raises what that does."""
    return work.rehearse(lambda: prepare_appeal(request.move, work), AppealPrepared)


def send_on_appeal(request: SendOnAppeal, work: Work) -> CaseView:
    """Somebody has sent the appeal to the appeal body; the clock stops.

    Raises CaseNotFound, RoleMissing, ActionNotOpen until the letter is written, AppealElsewhere for
    a late one.
    """
    case = LockedCase.load(work, request.case_id)
    reason = request.reason or (case.appeal.reason if case.appeal else "")
    changes = {"state": "sent_on", "sent_on_at": work.now}
    handle_appeal(case, "send_on_appeal", "sent_on", reason, **changes)
    return case.view()


def overturn_decision(request: OverturnDecision, work: Work) -> CaseView:
    """The utility or the appeal body sets the decision aside, and a new one is to be made.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere for a late one.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "overturn_decision", "overturned", request.reason, settled_at=work.now)
    return case.view()


def uphold_decision(request: UpholdDecision, work: Work) -> CaseView:
    """The appeal body has found that the decision stands.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, AppealElsewhere.
    """
    case = LockedCase.load(work, request.case_id)
    handle_appeal(case, "uphold_decision", "upheld", request.reason, settled_at=work.now)
    return case.view()
