"""Operations that give notice of, issue, list and look up repair orders."""

from __future__ import annotations

from datetime import date, timedelta

from services.cases.case.locked import LockedCase
from services.cases.case.locked_draft import LockedDraft
from services.cases.catalogue.files import read_shared
from services.cases.catalogue.statutory import statutory_types
from services.cases.contract.case_numbers import full_number
from services.cases.contract.errors import FirmNotApproved
from services.cases.contract.operations.repair_orders import ListRepairOrders, LookUpRepairOrder
from services.cases.contract.operations.staff_cases import IssueRepairOrder, SendAdvanceNotice
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.owners import RepairDemand, RepairOrderPage, RepairOrderRow
from services.cases.domain.deadlines import appeal_until, local_day
from services.cases.model import Case
from services.cases.repair_orders import order, store
from services.cases.repair_orders.rules import Terms
from services.cases.store import case_types, cases, identity, zones
from services.chassis.db.reads import record_case_read
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Question
from services.chassis.norway.same_place import Place

MAX_AHEAD = timedelta(days=1096)
PAGE_SIZE = 100


def send_advance_notice(request: SendAdvanceNotice, work: Work) -> CaseView:
    """Raises ModuleOff, InvalidForm, InvalidRequest."""
    identity.ensure_used(work, "repair_orders")
    _ensure_ahead(work, "respond_by", request.respond_by)
    values = {
        "properties": [request.property.model_dump()],
        "order_kind": request.kind,
        "description": request.description,
        **({"owner_mobile": request.mobile} if request.mobile else {"owner_email": request.email}),
    }
    session, utility = work.session, work.actor.utility
    kind = case_types.get_newest(session, utility, statutory_types().repair_order, work.now)
    case = LockedDraft.begin_for_person(
        work, kind, request.name, request.postal_address, kind.roles.write(values)
    )
    row = case.row
    row.submitted_at = row.received_at = row.complete_at = work.now
    case.move_to_zone(zones.route(session, utility, [request.property]))
    row.number = cases.next_number(session, utility, work.now)
    store.TERMS.set(row, Terms(incident=request.incident, respond_by=request.respond_by))
    case.apply("send_advance_notice")
    row.caseworker = person = order.find_responsible(case)
    order.send_letter(case)
    if person and person.person_id != work.actor.user_id:
        order.assign(case, person)
    return case.view()


def issue_repair_order(request: IssueRepairOrder, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, InvalidRequest."""
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("issue_repair_order")
    row, terms = case.row, order.terms_of(case.row)
    _ensure_ahead(work, "repair_by", request.repair_by)
    is_early = local_day(work.now) <= terms.respond_by and not row.decision
    early = Question("owner_may_comment", is_early and terms.respond_by)
    case.apply("issue_repair_order", asks=[early])
    case.set_decision_aside()
    bodies = {each["value"]: each["label"] for each in read_shared().choices["appeal_body"]}
    row.appeal = None
    row.decision = DecisionView(
        outcome="order",
        text=request.text,
        legal_basis=request.legal_basis,
        decided_by=order.author(case),
        decided_at=work.now,
        appeal_until=appeal_until(work.now, case.type.definition.appeal_weeks or 3),
        appeal_body=bodies.get(request.appeal_body),
    )
    case.start_appeal_period()
    order.update(case, repair_by=request.repair_by, appeal_body=request.appeal_body)
    order.send_letter(case)
    return case.view()


def list_repair_orders(request: ListRepairOrders, work: Work) -> RepairOrderPage:
    """Raises InvalidRequest for an invalid cursor."""
    rows, cursor = store.page(work.session, work.actor.utility, request, PAGE_SIZE)
    return RepairOrderPage(items=[_row(each, local_day(work.now)) for (each,) in rows], next=cursor)


def look_up_repair_order(request: LookUpRepairOrder, work: Work) -> RepairDemand:
    if not work.actor.firm_approved:
        raise FirmNotApproved
    row = store.find(work.session, work.actor.utility, full_number(request.number) or "")
    demand = row and order.demand(work, row)
    if not (row and demand and Place.of(demand.property).is_named(request.address)):
        raise InvalidRequest(errors=[FieldError(field="number", code="repair_order_not_found")])
    record_case_read(work, row.id)
    return demand


def _ensure_ahead(work: Work, field: str, day: date) -> None:
    if not timedelta() < day - local_day(work.now) <= MAX_AHEAD:
        raise InvalidRequest(errors=[FieldError(field=field, code="deadline_range")])


def _row(row: Case, today: date) -> RepairOrderRow:
    terms = order.terms_of(row)
    return RepairOrderRow(
        case_id=row.id,
        number=row.number or "",
        place=row.place,
        owner=row.applicant.name,
        kind=row.by_role.get("order_kind", "other"),
        stage=terms.stage(row.status, today),
        due_on=terms.due_on,
        responsible=row.caseworker,
    )
