"""Applies again the shieldings, disposals and losses of access since the backup."""

from __future__ import annotations

from services.cases.case import changes
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.firms_on_case import PartyCorrected, PartyEnded
from services.cases.disposal.deleting import delete_case
from services.cases.domain.withheld import Withheld
from services.cases.legacy_import import hiding
from services.cases.model import (
    Case,
    CaseDocument,
    CaseHistory,
    CaseParty,
    DisposedCase,
    FreezeExemption,
    StagedCase,
)
from services.cases.owners.model import OwnerLink
from services.cases.owners.store import OWNER
from services.cases.parties import transfer
from services.cases.store import orders, parties
from services.chassis.db.restoring import Restoring, copy


def apply(restoring: Restoring) -> None:
    session = restoring.work.session
    for later, document in restoring.compare(CaseDocument):
        if document and later.shielded:
            document.shielded = True
    for revoked, exemption in restoring.compare(FreezeExemption):
        if exemption:
            copy(revoked, exemption, "revoked_at")
    transfers = {x.case_id: x for x in restoring.newer(CaseHistory) if x.action == "transfer"}
    for newer, row in restoring.compare(Case):
        if row is None:
            continue
        case = lock_as_system(restoring.at(row.utility), row)
        _withhold(row, newer.withheld)
        if owner := row.number and OWNER.get(newer):
            OWNER.set(row, owner)
        if row.id in transfers and row.number and row.firm_id != newer.firm_id:
            restoring.report(row.utility, "withdrawal", row.firm.name, detail=row.number)
            transfer.hand_over(case, newer.firm, {"reason": transfers[row.id].facts["reason"]})
    for link in restoring.newer(OwnerLink):
        if session.get(Case, link.case_id):
            session.merge(link)
    for reduced, party in restoring.compare(CaseParty):
        if party and party.state in ("invited", "active"):
            row = session.get_one(Case, party.case_id)
            _reduce(restoring, lock_as_system(restoring.at(row.utility), row), party, reduced)


def _withhold(row: Case, newer: Withheld | None) -> None:
    """Withhold both, until the documents service has started and says what applies."""
    stored = row.withheld or Withheld(applicant_id=row.firm_id)
    if newer and newer.revision > stored.revision:
        both = {
            name: value | getattr(stored, name)
            for name, value in newer
            if isinstance(value, frozenset | bool)
        }
        answers = {x: [*stored.answers.get(x, ()), *own] for x, own in newer.answers.items()}
        both |= {"answers": stored.answers | answers, "is_provisional": True}
        row.withheld = stored.model_copy(
            update=both | {"messages": [*stored.messages, *newer.messages]}
        )


def _reduce(restoring: Restoring, case: LockedCase, party: CaseParty, newer: CaseParty) -> None:
    session, row = case.work.session, case.row
    if newer.state not in ("invited", "active"):
        had_access = party.state == "active"
        copy(newer, party, "state", "ended_at")
        parties.copy_to_case(session, row)
        orders.reassign_to_applicant(session, row, party.firm_id)
        case.note("end_party", {"firm": party.firm.name, "role": party.role})
        case.emit(PartyEnded, party=party.firm, role=party.role)
        if had_access:
            changes.record_access_ended(case.work, row, party.firm_id)
    elif newer.right == "read" != party.right:
        party.right, row.version = newer.right, row.version + 1
        parties.copy_to_case(session, row)
        case.emit(PartyCorrected, party=party.firm, role=party.role, right=party.right)
    else:
        return
    restoring.report(row.utility, "withdrawal", party.firm.name, detail=row.number or "")


def hide_imported_texts(restoring: Restoring) -> None:
    for newer, staged in restoring.compare(StagedCase):
        if staged and staged.shown_text is not None and (newer.hides or newer.shown_text is None):
            staged.hides = True
    while restoring.audited("imported_texts_chosen") and hiding.hide_next(restoring.work):
        pass


def dispose(restoring: Restoring) -> None:
    for disposed in restoring.newer(DisposedCase):
        if row := restoring.work.session.get(Case, disposed.id):
            delete_case(restoring.at(row.utility), row, rule_id="")
