"""Operations for listing permit obligations and reporting them as fulfilled."""

from __future__ import annotations

from services.cases.case import obligations, on_behalf, records
from services.cases.contract.events.duties import DutyAnswered
from services.cases.contract.operations.duties import AnswerDuty, ListDuties
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.duties import Duties
from services.cases.contract.types.parties import PersonRef
from services.cases.store import documents, duties, utility_rules
from services.chassis.db.work import Work


def list_duties(request: ListDuties, work: Work) -> Duties:
    found, following = duties.page(work, request)
    own = utility_rules.get(work.session, work.actor.utility)
    return Duties(items=[duty.view(case, own) for duty, case in found], next=following)


def answer_duty(request: AnswerDuty, work: Work) -> CaseView:
    """Report a permit obligation as fulfilled, and schedule the next if it recurs.

    Also allowed after the case has ended. Raises CaseNotFound, NotYourPart, RoleMissing,
    ActionNotOpen, DutyNotFound, DocumentNotReady.
    """
    case = on_behalf.load(work, request)
    case.ensure_open("answer_duty")
    duty = obligations.find_open(case, request.duty_id)
    documents.mark_submitted(work, request.case_id, request.document_ids)
    facts = {"label": duty.terms.label, "document_ids": request.document_ids}
    case.apply("answer_duty", facts=facts)
    duty.answered_at, duty.remind_at = work.now, None
    duty.answered_by = PersonRef(person_id=work.actor.user_id, name=work.actor.name)
    duty.text, duty.number = request.text, request.number
    duty.document_ids, duty.written_by = request.document_ids, work.actor.firm_id
    following = obligations.repeat(case, duty)
    case.emit(
        DutyAnswered,
        label=duty.terms.label,
        next_due_at=following.due_at if following else None,
        document_ids=request.document_ids,
        record=records.of_step(case.last_step, records.answer_of(duty)),
    )
    return case.view()
