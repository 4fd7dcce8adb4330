"""Staff corrections to a case's contact person and parties, each recorded in its history."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import CaseNotFound
from services.cases.contract.events.firms_on_case import ContactChanged, PartyCorrected
from services.cases.contract.operations.corrections import (
    CorrectParty,
    ListFirmPeople,
    ReplaceContact,
)
from services.cases.contract.party_errors import NotOfTheFirm
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import FirmPeople
from services.cases.store import cases, identity, parties
from services.chassis.db.work import Work


def list_firm_people(request: ListFirmPeople, work: Work) -> FirmPeople:
    """List the applicant firm's users, sorted by name. Raises CaseNotFound."""
    row = cases.get(work, request.case_id)
    return FirmPeople(items=identity.list_people_of(work.session, row.firm.firm_id, row.utility))


def replace_contact(request: ReplaceContact, work: Work) -> CaseView:
    """Set the firm's contact person on a case. Raises CaseNotFound, NotOfTheFirm."""
    case = LockedCase.load(work, request.case_id)
    row = case.row
    people = identity.list_people_of(work.session, row.firm.firm_id, row.utility)
    person = next((each for each in people if each.person_id == request.person_id), None)
    if person is None:
        raise NotOfTheFirm
    if row.contact_id != person.person_id:
        before = row.contact.name if row.contact else ""
        row.contact = person
        case.note("take_contact", {"from": before, "to": person.name})
        case.emit(ContactChanged)
    return case.view()


def correct_party(request: CorrectParty, work: Work) -> CaseView:
    party, row = parties.lock(work, request.party_id)
    if row.submitted_at is None:
        raise CaseNotFound
    case = LockedCase.current(work, row)
    before = {"role": party.role, "right": party.right}
    after = {"role": request.role, "right": request.right}
    if before != after:
        party.role, party.right = request.role, request.right
        parties.copy_to_case(work.session, row)
        case.note("correct_party", {"firm": party.firm.name, "before": before, "now": after})
        case.emit(PartyCorrected, party=party.firm, role=party.role, right=party.right)
    return case.view()
