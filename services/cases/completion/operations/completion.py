"""Operations for reporting completed work, and for delivering and checking its documentation."""

from __future__ import annotations

from datetime import datetime

from services.cases.case import completion_letter, on_behalf, records, step_records, work_reports
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.completion_errors import (
    EmptyDelivery,
    NoSuchItem,
    ReasonMissing,
)
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.completion import (
    CompletionReported,
    DocumentationApproved,
    DocumentationDelivered,
    DocumentationReturned,
    FileTakenBack,
    ItemChecked,
    ItemDelivered,
    ReturnedPart,
)
from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    CheckItem,
    DeliverCompletion,
    DeliverFinalDocumentation,
    DeliverItem,
    GetChecklist,
    ListOwedDocumentation,
    ListUncheckedDocumentation,
    ReturnDocumentation,
    TakeBackFile,
)
from services.cases.contract.types.as_built import SURVEY_KIND
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.completion import (
    Checklist,
    ChecklistItem,
    OwedDocumentation,
    OwedDocumentations,
    UncheckedDocumentation,
    UncheckedDocumentations,
)
from services.cases.contract.types.objections import ObjectionKind
from services.cases.contract.types.parties import CaseLink, PersonRef
from services.cases.domain.deadlines import answer_within, local_day
from services.cases.domain.documentation import documentation_due, ensure_day_of_work
from services.cases.domain.inspections import needs_reinspection
from services.cases.domain.transitions.base import TO_BE_BUILT
from services.cases.domain.withheld import shown_to
from services.cases.model import DeliveredItem
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import completion, documents, objections, orders
from services.cases.surveys.explanations import ensure_survey_explained
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import start_of_day


def get_checklist(request: GetChecklist, work: Work) -> Checklist:
    """Return the final documentation checklist; empty before approval. Raises CaseNotFound."""
    case = GuardedCase.load(work, request.case_id)
    return shown_to(work.actor, case.row.withheld, case.after_approval.checklist())


def list_owed_documentation(request: ListOwedDocumentation, work: Work) -> OwedDocumentations:
    """List the visible cases with missing final documentation, soonest due first."""
    rows, following = completion.page_owed(work, request)
    kinds = objections.kinds_by_case(work, [row.id for row in rows])
    items = [
        shown_to(work.actor, row.withheld, _owed(GuardedCase(work, row), kinds[row.id]))
        for row in rows
    ]
    return OwedDocumentations(items=items, next=following)


def _owed(case: GuardedCase, kinds: list[ObjectionKind]) -> OwedDocumentation:
    row, checklist = case.row, case.after_approval.checklist()
    return OwedDocumentation(
        case=CaseLink(case_id=row.id, number=row.number),
        type_title=row.type_title,
        firm=row.firm,
        applicant=row.applicant,
        place=row.place,
        completed_on=row.completed_on,
        due_at=row.due_at,
        missing=[item.label for item in checklist.owed],
        objection_kinds=kinds,
    )


def list_unchecked_documentation(
    request: ListUncheckedDocumentation, work: Work
) -> UncheckedDocumentations:
    """List the visible cases with documentation awaiting a check, longest waiting first."""
    rows, following = completion.page_unchecked(work, request)
    kinds = objections.kinds_by_case(work, [row.id for row, _since in rows])
    items = [_unchecked(GuardedCase(work, row), since, kinds[row.id]) for row, since in rows]
    return UncheckedDocumentations(items=items, next=following)


def _unchecked(
    case: GuardedCase, since: datetime, kinds: list[ObjectionKind]
) -> UncheckedDocumentation:
    row, checklist = case.row, case.after_approval.checklist()
    return UncheckedDocumentation(
        case=CaseLink(case_id=row.id, number=row.number),
        firm=row.firm,
        applicant=row.applicant,
        place=row.place,
        delivered_at=since,
        parts=[each.label for each in checklist.items if each.status == "delivered"],
        objection_kinds=kinds,
    )


def deliver_item(request: DeliverItem, work: Work) -> Checklist:
    """Deliver a final documentation item, at any time between approval and the end of the case.

    The utility is notified immediately of a redelivered item, because the trench may still be open.
    Once the work is reported as completed, the utility is notified only when the whole
    documentation is submitted.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, NoSuchItem, EmptyDelivery,
    DocumentNotReady.
    """
    case = on_behalf.load(work, request)
    case.ensure_open("deliver_item")
    item = _find(case, request.item)
    if not request.document_ids and not request.text:
        raise EmptyDelivery(errors=[FieldError(field="text", code="required")])
    documents.mark_submitted(work, request.case_id, request.document_ids)
    row = completion.get_or_add(work.session, request.case_id, request.item)
    replaces = item.status == "returned" and not item.on_site
    kept = [] if replaces else [*row.document_ids]
    added = [each for each in request.document_ids if each not in kept]
    replaced = {} if kept or not added else dict.fromkeys(row.document_ids, added[0])
    row.document_ids = kept + added
    row.taken = [each for each in row.taken if each.document_id in kept] + [
        each for each in request.taken if each.document_id in added
    ]
    if replaces:
        row.text, row.written_by = "", {}
    shown = "" if replaces else shown_to(work.actor, case.row.withheld, item).text
    _add_note(row, request.text, work.actor.firm_id, shown)
    if item.status == "returned":
        row.checked_by = None
    row.status, row.reason = "delivered", ""
    row.delivered_at, row.delivered_by = work.now, _actor(work)
    facts = {"label": item.label, "document_ids": request.document_ids}
    case.apply("deliver_item", facts=facts)
    case.update_turn()
    looked_at = item.status in {"returned", "approved"}
    record = None
    if case.registered and request.text:  # a letter's text is an entry, which can be shielded
        record = records.of_step(case.last_step, request.text, subject="supplement")
    case.emit(
        ItemDelivered,
        record=record,
        item=item.item,
        document_ids=request.document_ids,
        replaced=replaced,
        anew=looked_at and case.row.work_status in TO_BE_BUILT,
    )
    return shown_to(work.actor, case.row.withheld, case.after_approval.checklist())


def _add_note(row: DeliveredItem, note: str, firm_id: str, shown: str) -> None:
    """Append a note unless the text has it. Its author may be offline, and not know the text.

    It is compared with the text as `shown` to the author, who could otherwise test a guess.
    """
    if not note or f"\n\n{note}\n\n" in f"\n\n{shown}\n\n":
        return
    earlier = row.text.split("\n\n") if row.text else []
    added = [str(at) for at, _ in enumerate(note.split("\n\n"), len(earlier))]
    row.text = "\n\n".join([*earlier, note])
    row.written_by = row.written_by | written_by(firm_id, *added)


def take_back_file(request: TakeBackFile, work: Work) -> Checklist:
    """Withdraw a file delivered by mistake; it remains among the case's documents.

    Raises CaseNotFound, NotYourPart, RoleMissing, NoSuchItem, and ActionNotOpen if the item has
    been checked, or if the file is its only one and the whole documentation has been submitted.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("deliver_item")
    item = _find(case, request.item)
    if request.document_id not in item.document_ids:
        raise NoSuchItem
    if not item.allows_take_back(is_submitted=case.context.documentation_sent):
        raise ActionNotOpen(action="deliver_item", status=case.row.status, reason="looked_at")
    completion.remove_file(work.session, case.row.id, request.document_id)
    case.note("take_back_file", {"label": item.label})
    case.emit(FileTakenBack, item=item.item, document_id=request.document_id)
    return shown_to(work.actor, case.row.withheld, case.after_approval.checklist())


def check_item(request: CheckItem, work: Work) -> Checklist:
    """Approve or return a documentation item; approving an undelivered item requires a reason.

    The firm is notified of a returned item immediately, before the trench is filled in, or with the
    overall result if the whole documentation is being checked.

    Raises CaseNotFound, ActionNotOpen (also if there is no approval to undo),
    NoSuchItem, ReasonMissing.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("check_item")
    item = _find(case, request.item)
    at_once = request.approved is False and not case.context.documentation_sent
    if request.approved is None:
        _take_back_approval(case, item)
    else:
        _ensure_reason(request, item)
        if request.approved and item.kind == SURVEY_KIND:
            ensure_survey_explained(case, request.reason)
        _check(case, item, approved=request.approved, reason=request.reason)
    case.apply("check_item", facts={"label": item.label, "reason": request.reason})
    case.update_turn()
    is_letter = at_once and case.row.applicant.is_person
    case.emit(
        ItemChecked,
        record=records.of_step(case.last_step, subject="return_item") if is_letter else None,
        item=item.item,
        label=item.label,
        approved=request.approved,
        reason=request.reason,
        at_once=at_once,
    )
    return case.after_approval.checklist()


def _ensure_reason(request: CheckItem, item: ChecklistItem) -> None:
    if not request.reason and not (request.approved and item.delivered_at):
        code = "why_not_needed" if request.approved else "what_to_correct"
        raise ReasonMissing(errors=[FieldError(field="reason", code=code)])


def _take_back_approval(case: LockedCase, item: ChecklistItem) -> None:
    if item.status != "approved":
        raise ActionNotOpen(action="check_item", status=case.row.status, reason="not_approved")
    row = completion.get_or_add(case.work.session, case.row.id, item.item)
    row.status, row.reason = "delivered" if row.delivered_at else "missing", ""
    row.checked_at = row.checked_by = None


def _check(case: LockedCase, item: ChecklistItem, *, approved: bool, reason: str) -> None:
    row = completion.get_or_add(case.work.session, case.row.id, item.item)
    row.status, row.reason = "approved" if approved else "returned", reason
    row.checked_at, row.checked_by = case.work.now, _actor(case.work)


def deliver_completion(request: DeliverCompletion, work: Work) -> CaseView:
    """Report the work as completed; missing documentation is due within the case type's limit.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, IntakeFrozen, DateAhead,
    ChangeTooLate. Raises InvalidRequest for a date before the case was created, for pending orders
    when `orders` is not given, and for a failed trench inspection without a description of the fix.
    """
    case = on_behalf.load(work, request)
    today, reported_on = local_day(work.now), local_day(case.received_at)
    completed_on = request.completed_on or reported_on
    ensure_day_of_work(completed_on, reported_on, case.row.begun_at, "completed_on")
    row, terms = case.row, case.work_terms
    facts = {"completed_on": completed_on.isoformat(), "reason": request.text}
    facts |= work_reports.before(case)
    row.completed_on, row.lapses_at = completed_on, None
    case.apply("deliver_completion", facts=facts)
    if request.orders == "cancel":
        LockedOrder.cancel_work_orders(case)
    elif request.orders is None and LockedOrder.list_pending_work_orders(case):
        raise InvalidRequest(errors=[FieldError(field="orders", code="orders_stand")])
    if not request.text and needs_reinspection(orders.list_of_case(work.session, row.id)):
        raise InvalidRequest(errors=[FieldError(field="text", code="trench_not_in_order")])
    row.started_at = row.started_at or start_of_day(completed_on)
    owed = case.after_approval.checklist().owed
    if owed and terms:
        work_reports.await_documentation(case, documentation_due(completed_on, today, terms))
    case.emit(
        CompletionReported,
        completed_on=completed_on,
        missing=len(owed),
        due_at=row.due_at,
        record=records.of_step(case.last_step),
    )
    return case.view()


def deliver_final_documentation(request: DeliverFinalDocumentation, work: Work) -> CaseView:
    """Submit the complete final documentation for the utility to check.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, IntakeFrozen,
    DocumentationIncomplete.
    """
    case = on_behalf.load(work, request)
    facts = {} if request.text is None else {"reason": request.text}
    case.row.documentation_due_at = None
    case.apply("deliver_final_documentation", facts=facts)
    record = records.of_step(case.last_step, subject="supplement") if request.text else None
    case.emit(DocumentationDelivered, record=record)
    return case.view()


def return_documentation(request: ReturnDocumentation, work: Work) -> CaseView:
    """Return documentation items to the firm with reasons; it normally has three weeks to answer.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, NoSuchItem, and ReasonMissing if no item is
    returned.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("return_documentation")
    for part in request.returned:
        _check(case, _find(case, part.item), approved=False, reason=part.reason)
    returned = [each for each in case.after_approval.checklist().items if each.status == "returned"]
    if not returned:
        raise ReasonMissing(errors=[FieldError(field="returned", code="required")])
    case.apply("return_documentation", facts={"items": [each.label for each in returned]})
    work_reports.await_documentation(
        case, answer_within(work.now, case.type.definition.answer_weeks)
    )
    parts = [ReturnedPart(label=each.label, reason=each.reason) for each in returned]
    record = records.of_step(case.last_step, rows=[records.row(p.label, p.reason) for p in parts])
    record = step_records.with_deadline(record, case.row.due_at)
    case.emit(DocumentationReturned, parts=parts, due_at=case.row.due_at, record=record)
    return case.view()


def approve_documentation(request: ApproveDocumentation, work: Work) -> CaseView:
    """Approve the delivered final documentation and end the case.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, DocumentationIncomplete, and
    InvalidRequest if the last trench inspection failed, a question is unanswered, the water is
    off or an order would be cancelled, unless confirmed.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("approve_documentation")
    ensure_survey_explained(case, request.reason)
    case.apply("approve_documentation", facts={"reason": request.reason})
    for row in completion.list_deliveries(work.session, case.row.id).values():
        _approve_delivered(row, work)
    case.emit(
        DocumentationApproved,
        reason=request.reason,
        record=records.of_step(case.last_step),
    )
    completion_letter.order(case, closed_by=work.actor.name)
    LockedOrder.end_all(case, request.reason)
    return case.view()


def _approve_delivered(row: DeliveredItem, work: Work) -> None:
    if row.status == "delivered":
        row.status, row.checked_at, row.checked_by = "approved", work.now, _actor(work)


def _find(case: LockedCase, name: str) -> ChecklistItem:
    for item in case.after_approval.checklist().items:
        if item.item == name:
            return item
    raise NoSuchItem


def _actor(work: Work) -> PersonRef:
    return PersonRef(person_id=work.actor.user_id, name=work.actor.name)
