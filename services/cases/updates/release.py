"""Release what a person holds, once they have lost the right to it."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.case.locked import LockedCase
from services.cases.contract.events.firms_on_case import ContactChanged
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.types.parties import PersonRef
from services.cases.model import KnownPerson
from services.cases.updates.store import holdings
from services.cases.updates.store.updates import BATCH_SIZE
from services.chassis.db.work import Work


class Release:
    """Passes what a person has no right to, to the successor if they have it, or else to nobody."""

    def __init__(self, work: Work, person_id: str, successor_id: str) -> None:
        self.work, self.session = work, work.session
        self.person = self.session.get_one(KnownPerson, person_id, populate_existing=True)
        self.successor = self.session.get(KnownPerson, successor_id) if successor_id else None

    def duties(self) -> None:
        """Release zones, and end the absences that the person could not cover or need covered."""
        person = self.person
        for zone in holdings.list_zones(self.session, person.person_id):
            if self._has_lost(zone.utility):
                heir = self._heir(zone.utility)
                zone.default_caseworker_id = heir.person_id if heir else None
        for absence in holdings.list_absences(self.session, person.person_id):
            if not person.is_staff(absence.utility, "approver"):
                self.session.delete(absence)

    def next_cases(self) -> Sequence[str]:
        """Return the ids of the next cases that `case` has to be called for."""
        person_id = self.person.person_id
        held = [each[:3] for each in holdings.list_cases(self.session, person_id)]
        orders = holdings.list_orders(self.session, person_id)
        held += [(each.case_id, each.utility, each.firm_id) for each in orders]
        lost = {case_id for case_id, utility, firm_id in held if self._has_lost(utility, firm_id)}
        return sorted(lost)[:BATCH_SIZE]

    def case(self, case: LockedCase) -> None:
        """Release a case and its orders. Without a successor, the case's contact gets an order."""
        row, person_id = case.row, self.person.person_id
        if row.caseworker_id == person_id and self._has_lost(row.utility):
            former, heir = row.caseworker, self._heir(row.utility)
            row.caseworker, named = heir, heir or former
            case.note(
                "pass_on" if heir else "unassign", {"caseworker": named.name if named else ""}
            )
            case.emit(CaseAssigned)
        is_contact = row.contact_id == person_id and row.status != "draft"
        if is_contact and self._has_lost(row.utility, row.firm_id):
            before, heir = row.contact, self._heir(row.utility, row.firm_id)
            row.contact = heir
            facts = {"from": before.name if before else "", **({"to": heir.name} if heir else {})}
            case.note("take_contact" if heir else "lose_contact", facts)
            case.emit(ContactChanged)
        for order in holdings.list_orders(self.session, person_id):
            if order.case_id == row.id and self._has_lost(order.utility, order.firm_id):
                is_other = order.firm_id == row.firm_id and row.contact_id != person_id
                contact = row.contact if is_other else None
                order.contact = self._heir(order.utility, order.firm_id) or contact

    def _has_lost(self, utility: str, firm_id: str = "") -> bool:
        return not _may_hold(self.person, utility, firm_id)

    def _heir(self, utility: str, firm_id: str = "") -> PersonRef | None:
        heir = self.successor
        if heir is None or not _may_hold(heir, utility, firm_id):
            return None
        return PersonRef(person_id=heir.person_id, name=heir.name)


def _may_hold(person: KnownPerson, utility: str, firm_id: str) -> bool:
    if firm_id:
        return person.writes_for(utility, firm_id)
    return person.is_staff(utility, "caseworker")
