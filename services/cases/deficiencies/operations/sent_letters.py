"""Operations on a sent deficiency letter: add or waive items, set the due date, accept answers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import UnknownItem
from services.cases.contract.events.deficiencies import (
    AnswerDateSet,
    ItemsWaived,
    LetterExtended,
    SupplementAccepted,
)
from services.cases.contract.operations.sent_letters import (
    AcceptSupplement,
    AddToLetter,
    PreviewAddition,
    SetAnswerDate,
    WaiveItems,
    WithdrawLetter,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import PersonRef
from services.cases.deficiencies import letter as deficiency_letters
from services.cases.model import Letter, LetterItem
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import clocks, letters, submissions, zones
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest


def add_to_letter(request: AddToLetter, work: Work) -> CaseView:
    """Add items or files to the open letter, which is issued again with all its open items.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, DateInThePast, UnknownTarget, DocumentNotReady,
    and InvalidRequest for an empty addition, too many items or an unconfirmed due date.
    """
    case, session = LockedCase.load(work, request.case_id), work.session
    case.ensure_open("add_to_letter")
    deficiency_letters.ensure_valid_due_date(case, request.due_on)
    deficiency_letters.ensure_targets_exist(case, request.missing)
    letter = letters.get_open(session, request.case_id)
    files = deficiency_letters.enclose(case, letter, request.document_ids)
    added = letters.add_items(session, letter, request.missing, case.step_of)
    if not added and not files:
        raise InvalidRequest(errors=[FieldError(field="missing", code="nothing_added")])
    items = letters.list_items(session, letter)
    deficiency_letters.ensure_room(sum(item.state == "open" for item in items))
    if request.due_on or added:
        due_at = deficiency_letters.due_at(case, request.due_on)
        asked = due_at if request.due_on else max(letter.asked_due_at, due_at)
        deficiency_letters.set_due(case, letter, asked)
    letter.unposted, letter.posting_delay = case.row.applicant.is_person, 0
    numbers = [item.number for item in added]
    facts = {"letter": letter.number, "items": numbers, "due_at": letter.due_at.isoformat()}
    case.apply("add_to_letter", facts={**facts, "document_ids": files})
    content = deficiency_letters.event_fields(case, letter, items)
    case.emit(LetterExtended, **content, added_items=numbers, added_files=len(files))
    return case.view()


def preview_addition(request: PreviewAddition, work: Work) -> LetterExtended:
    return work.rehearse(lambda: add_to_letter(request.move, work), LetterExtended)


def waive_items(request: WaiveItems, work: Work) -> CaseView:
    """Waive unanswered letter items; processing resumes when no open item is left.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, UnknownItem.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("waive_items")
    letter = letters.get_open(work.session, request.case_id)
    items = letters.list_items(work.session, letter)
    waived = [each for each in items if each.id in request.item_ids and each.state == "open"]
    if len(waived) != len(set(request.item_ids)):
        raise UnknownItem(errors=[FieldError(field="item_ids", code="item_not_open")])
    _waive(case, "waive_items", letter, waived, request.reason)
    return case.view()


def withdraw_letter(request: WithdrawLetter, work: Work) -> CaseView:
    """Waive all unanswered items of the letter; answers already given must still be reviewed.

    Raises CaseNotFound, RoleMissing, ActionNotOpen.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("withdraw_letter")
    letter = letters.get_open(work.session, request.case_id)
    waived = [each for each in letters.list_items(work.session, letter) if each.state == "open"]
    _waive(case, "withdraw_letter", letter, waived, request.reason)
    return case.view()


def _waive(
    case: LockedCase, action: str, letter: Letter, waived: Sequence[LetterItem], reason: str
) -> None:
    for item in waived:
        item.state = "cancelled"
    session, row = case.work.session, case.row
    states = {item.state for item in letters.list_items(session, letter)}
    outcome = "partial" if "open" in states else "answered" if "answered" in states else "needless"
    if outcome == "needless":
        clocks.undo_reset(session, row)
    numbers = [item.number for item in waived]
    case.apply(
        action,
        outcome=outcome,
        facts={"letter": letter.number, "items": numbers, "reason": reason},
    )
    if outcome == "needless":
        _resume_processing(case)
    case.emit(
        ItemsWaived,
        letter=letter.number,
        items=[item.view() for item in waived],
        reason=reason,
        due_at=letter.due_at,
        record=records.of_step(case.last_step, rows=[records.of_item(each) for each in waived]),
    )


def set_answer_date(request: SetAnswerDate, work: Work) -> CaseView:
    """Change the due date of the open deficiency letter.

    A later date cancels any warning that the case will be closed. Raises CaseNotFound, RoleMissing,
    ActionNotOpen, DateInThePast, and InvalidRequest for a date very near or far ahead, unless
    confirmed.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("set_answer_date")
    deficiency_letters.ensure_valid_due_date(case, request.due_on)
    letter = deficiency_letters.move_due_date(case, request.due_on)
    facts = {"letter": letter.number, "due_at": letter.due_at.isoformat(), "reason": request.reason}
    case.apply("set_answer_date", facts=facts)
    case.emit(AnswerDateSet, letter=letter.number, due_at=letter.due_at, reason=request.reason)
    return case.view()


def accept_supplement(request: AcceptSupplement, work: Work) -> CaseView:
    """Accept the firm's answers, and assign the case to the caller if it is unassigned.

    The case counts as complete from when the answers arrived. If a corrected property is in another
    zone, the case is routed there. Raises CaseNotFound, RoleMissing, ActionNotOpen.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("accept_supplement")
    case.apply("accept_supplement")
    letter = _resume_processing(case)
    case.emit(SupplementAccepted, letter=letter.number if letter else 0)
    _reroute_by_property(case)
    return case.view()


def _reroute_by_property(case: LockedCase) -> None:
    """Route the case to the zone of its properties, unless a person or a rule chose its zone."""
    row, session = case.row, case.work.session

    def zone_of(form: dict[str, Any]) -> str:
        return zones.route(session, row.utility, case.type.properties(form))

    if row.intake_rules and row.intake_rules.zone_set:
        return
    if not case.type.property_field or (zone := zone_of(row.form)) == row.zone:
        return
    if row.zone in {zone_of(each.form) for each in submissions.list_versions(session, row.id)}:
        case.route(zone)
        LockedOrder.route_all(case)


def _resume_processing(case: LockedCase) -> Letter | None:
    """Close the letter and mark the case as complete, assigning it to the actor if unassigned."""
    row, actor = case.row, case.actor
    if row.caseworker is None:
        row.caseworker = PersonRef(person_id=actor.user_id, name=actor.name)
    if row.complete_at is None:
        row.complete_at = clocks.running_since(case.work.session, row)
    return deficiency_letters.close(case, accepted=True)
