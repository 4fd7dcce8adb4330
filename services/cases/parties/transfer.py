"""Transfer of a case to another firm (endring av foretak på en sak)."""

from __future__ import annotations

from typing import Any

from services.cases.case import changes
from services.cases.case.locked import LockedCase
from services.cases.case.locked_draft import LockedDraft
from services.cases.case.own_reference import without_reference
from services.cases.case.visible import VisibleCase
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.firms_on_case import FirmChangedOnCase, NewApplicationNeeded
from services.cases.contract.events.life import PersonNotified
from services.cases.contract.meanings import affected, redefined
from services.cases.contract.party_errors import ConfirmationMissing, FirmCannotTakePart
from services.cases.contract.types.parties import Confirmation, FirmRef
from services.cases.domain.water import Water
from services.cases.domain.withheld import Withheld
from services.cases.store import (
    case_types,
    identity,
    letters,
    orders,
    parties,
    previous_firms,
    utility_rules,
)
from services.chassis.messages import Actor, FieldError, InvalidRequest, Question
from services.documents.contract.names import without_names


def apply(
    case: LockedCase,
    firm: FirmRef,
    reason: str,
    confirmations: list[Confirmation],
    *,
    former_pays: bool = False,
) -> None:
    """Hand the case over, or start the firm's new application if the utility requires one.

    Raises ConfirmationMissing.
    """
    if not case.row.firm_id:  # nobody has to give the case up
        hand_over(case, firm, {"reason": reason})
    elif utility_rules.get(case.work.session, case.row.utility).transfer == "new_application":
        _ask_for_new_application(case, firm, reason)
    else:
        _ensure_confirmed(confirmations)
        case.work.checks.ask(Question("items_withheld", _list_withheld_items(case)))
        recorded = [each.model_dump() for each in confirmations]
        hand_over(
            case, firm, {"reason": reason, "confirmations": recorded}, former_pays=former_pays
        )


def eligible_firm(case: LockedCase, orgnr: str) -> FirmRef:
    """Return the firm if it may take over the case. Raises FirmCannotTakePart, InvalidRequest."""
    firm = identity.get_approved_firm(case.work.session, case.row.utility, orgnr)
    if firm.firm_id == case.row.firm.firm_id:
        raise FirmCannotTakePart(reason="applicant")
    if case.row.is_ex_officio:
        raise ActionNotOpen(action="transfer_case", status=case.row.status, reason="status")
    appeal = case.row.appeal if case.row.status == "appealed" else None
    has_appealed = appeal is not None and appeal.registered_for == "applicant"
    if case.row.applicant.is_person and (has_appealed or case.row.lifecycle == "appeal"):
        # The firm would get the person's answers, and could withdraw their appeal.
        raise InvalidRequest(errors=[FieldError(field="orgnr", code="person_has_appealed")])
    if set(firm.professions).isdisjoint(case.type.definition.professions):
        raise FirmCannotTakePart(reason="profession")
    return firm.ref


def _ensure_confirmed(confirmations: list[Confirmation]) -> None:
    sides = {each.side for each in confirmations}
    missing = [side for side in ("former", "new") if side not in sides]
    if missing:
        raise ConfirmationMissing(missing=missing)


def _list_withheld_items(case: LockedCase) -> list[int]:
    """Return the numbers of the open deficiency items that a new applicant could not read."""
    session, withheld = case.work.session, case.row.withheld
    if not withheld or not (letter := letters.find_open(session, case.row.id)):
        return []
    items = letters.list_items(session, letter)
    return [x.number for x in items if x.state == "open" and withheld.hides_text(x.text)]


def _author(case: LockedCase, firm: FirmRef) -> str:
    """When the applicant consents to a takeover, the reason is that of the firm that asked."""
    return firm.firm_id if case.by_firm else ""


def hand_over(
    case: LockedCase, firm: FirmRef, facts: dict[str, Any], *, former_pays: bool = False
) -> None:
    """Make `firm` the applicant and store a snapshot for the previous firm.

    The case has no contact person until a user of the new firm takes that role.
    """
    case.refresh_names()
    row, work, previous, contact = case.row, case.work, case.row.firm, case.row.contact
    if row.applicant.is_person:
        case.note("notify_of_transfer", {"to": firm.name})
        case.emit(PersonNotified)
        case.note("attach_firm", {"to": firm.name, **facts})
        row.first_applicant = row.addressee
    else:
        case.note(
            "transfer",
            {"from": previous.name, "to": firm.name, **facts},
            author=_author(case, firm),
        )
    reader = Actor(
        audience="contractor",
        firm_id=row.firm_id,
        utility=row.utility,
        roles=frozenset({"reader"}),
    )
    if previous.firm_id:
        previous_firms.save(work, row, VisibleCase(work, row, actor=reader).whole_view())
        changes.record_access_ended(work, row, previous.firm_id)
    previous_firms.delete(work.session, row, firm.firm_id)
    for party in parties.list_current(work.session, row.id):
        if party.firm_id == firm.firm_id:
            party.state, party.ended_at = "ended", work.now
    parties.copy_to_case(work.session, row)
    row.firm, row.contact, row.addressee = firm, None, None
    case.set_form(without_reference(row.roles, row.form))
    moved = orders.reassign_to_applicant(
        work.session, row, previous.firm_id, former_pays=former_pays
    )
    case.emit(
        FirmChangedOnCase,
        former=previous,
        former_contact=contact,
        reason=facts["reason"],
        open_orders=moved,
        former_pays_orders=former_pays,
        due_at=row.due_at if row.due_kind == "reply" else None,
        water_off=bool(Water(orders.list_of_case(work.session, row.id)).off),
    )


def _ask_for_new_application(case: LockedCase, firm: FirmRef, reason: str) -> None:
    """Create a draft for the new firm from the case's answers, without files; the case remains."""
    row, work = case.row, case.work
    case_type = case_types.get_newest(work.session, row.utility, row.type, work.now)
    withheld = row.withheld or Withheld()
    answers = {
        name: value
        for name, value in without_reference(row.roles, withheld.form(row.form)).items()
        if name in case_type.fields and name not in case_type.attachment_fields
    }
    for name in affected(answers, redefined(case.type.definition, case_type.definition)):
        del answers[name]
    form, unfinished = case_type.read_draft(case_type.outdated_as_typed(answers))
    draft = LockedDraft.begin(
        work,
        case_type,
        firm,
        title=without_names(row.title, withheld.names),
        form=form,
        unfinished=unfinished,
        continues=row.id,
    )
    facts = {"to": firm.name, "reason": reason, "case_id": draft.row.id}
    case.note("ask_for_new_application", facts, author=_author(case, firm))
    case.emit(NewApplicationNeeded, taken_by=firm, new_case_id=draft.row.id, reason=reason)
