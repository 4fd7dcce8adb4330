"""Invitations of other firms to a case."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.events.firms_on_case import PartyInvited
from services.cases.contract.types.parties import FirmRef, PartyRight, PartyRole
from services.cases.model import CaseParty
from services.cases.store import access, cases, identity, parties
from services.chassis.ids import new_id


def invite(case: LockedCase, firm: FirmRef, role: PartyRole, right: PartyRight) -> None:
    work = case.work
    party = CaseParty(
        id=new_id(),
        case_id=case.row.id,
        utility=case.row.utility,
        firm=firm,
        role=role,
        right=right,
        state="invited",
        invited_by_id=work.actor.user_id,
        invited_by_name=work.actor.name,
        invited_at=work.now,
    )
    work.session.add(party)
    case.note("invite_party", {"firm": firm.name, "role": role})
    case.emit(PartyInvited, party_id=party.id, party=firm, role=role, right=right)


def invite_firms_of_statement(case: LockedCase) -> bool:
    """Invite the firms on the statement that the case continues from. Return whether any were."""
    work, row, reference = case.work, case.row, case.row.origin.reference
    earlier = cases.find(work, reference.case_id) if reference and not case.effect else None
    if earlier is None or access.access_level_of(earlier, work.actor) != "applicant":
        return False
    if not GuardedCase(work, earlier).is_statement:
        return False
    known = {each.firm_id for each in parties.list_current(work.session, row.id)}
    new = [
        each
        for each in parties.list_current(work.session, earlier.id)
        if each.firm_id in earlier.parties.keys() - known
        and not identity.is_firm_stopped(work.session, each.firm_id, row.utility)
    ]
    for each in new:
        invite(case, each.firm, each.role, each.right)
    return bool(new)
