"""Operations that send an advance notice and a repair order."""

from __future__ import annotations

from datetime import date, timedelta

from services.cases.case.locked import LockedCase
from services.cases.case.locked_draft import LockedDraft
from services.cases.case.objections import ensure_confirmed
from services.cases.catalogue.statutory import statutory_types
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.owners import RepairLetterOrdered
from services.cases.contract.operations.staff_cases import IssueRepairOrder, SendAdvanceNotice
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.owners import RepairOrder
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.deadlines import appeal_until, local_day
from services.cases.domain.owner import Owner
from services.cases.store import case_types, cases, identity, zones
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import end_of_day

REPAIR_TITLE: Texts = {
    "nb": "Pålegg om utbedring",
    "nn": "Pålegg om utbetring",
    "en": "Repair order",
}
MAX_AHEAD = timedelta(days=1096)


def send_advance_notice(request: SendAdvanceNotice, work: Work) -> CaseView:
    """Raises ModuleOff, InvalidForm, InvalidRequest."""
    identity.ensure_used(work, "repair_orders")
    _ensure_ahead(work, "respond_by", request.respond_by)
    values = {
        "properties": [request.property.model_dump()],
        "order_kind": request.kind,
        "description": request.description,
    }
    person = request.name, request.postal_address
    case_type = case_types.get_newest(
        work.session, work.actor.utility, statutory_types().repair_notice, work.now
    )
    case = LockedDraft.begin_for_person(work, case_type, *person, values)
    row = case.row
    row.lifecycle, row.status, row.case_class = "repair", "in_progress", "application"
    row.type_title, row.type_text = REPAIR_TITLE, " ".join(REPAIR_TITLE.values())
    row.submitted_at = row.received_at = row.complete_at = work.now
    row.caseworker = identity.find_caseworker(work.session, row.utility, work.actor.user_id)
    row.owner = Owner(state="informed", contact=request.mobile or request.email or "")
    case.move_to_zone(zones.route(work.session, row.utility, [request.property]))
    row.number = cases.next_number(work.session, row.utility, work.now)
    repair = RepairOrder(incident=request.incident, respond_by=request.respond_by)
    return _send_letter(case, "send_advance_notice", repair)


def issue_repair_order(request: IssueRepairOrder, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, InvalidRequest."""
    case = LockedCase.load(work, request.case_id)
    row, repair = case.row, case.row.repair
    if repair is None or row.status != "in_progress":
        raise ActionNotOpen(action="issue_repair_order", status=row.status, reason="status")
    _ensure_ahead(work, "repair_by", request.repair_by)
    ensure_confirmed(case, request.confirmed_objections)
    if local_day(work.now) <= repair.respond_by and not (repair.ordered_at or request.sure):
        raise InvalidRequest(errors=[FieldError(field="sure", code="owner_may_comment")])
    if row.owner:  # the order has taken any comment into account
        row.owner = row.owner.model_copy(update={"state": "informed"})
    order = request.model_dump(include={"text", "legal_basis", "repair_by"})
    order["ordered_at"], row.appeal = work.now, None
    case.start_appeal_period()
    order["appeal_until"] = appeal_until(work.now, case.type.definition.appeal_weeks or 3)
    return _send_letter(case, "issue_repair_order", repair.model_copy(update=order))


def _ensure_ahead(work: Work, field: str, day: date) -> None:
    if not timedelta() < day - local_day(work.now) <= MAX_AHEAD:
        raise InvalidRequest(errors=[FieldError(field=field, code="deadline_range")])


def _send_letter(case: LockedCase, action: str, repair: RepairOrder) -> CaseView:
    case.row.repair, actor, terms = repair, case.actor, case.type.definition
    case.row.expected_by = end_of_day(repair.repair_by or repair.respond_by)
    case.update_waiting_on()
    case.note(action, {})
    case.emit(
        RepairLetterOrdered,
        repair=repair,
        description=case.row.form["description"],
        zone=case.zone_contact,
        decided_by=PersonRef(person_id=actor.user_id, name=actor.name),
        appeal_weeks=terms.appeal_weeks,
        appeal_body=case.appeal_body,
    )
    return case.view()
