"""Queries for parties: the firms on a case other than the applicant."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, and_, select
from sqlalchemy.orm import Session

from services.cases.contract.party_errors import CaseInvitationNotFound
from services.cases.model import Case, CaseParty, KnownFirm
from services.cases.store.access import Value, is_firm_reader
from services.chassis.db.work import Work
from services.chassis.messages import Actor

CURRENT = ("invited", "active")


def list_current(session: Session, case_id: str) -> Sequence[CaseParty]:
    """Return the invited and active parties of a case, oldest first."""
    return session.scalars(
        select(CaseParty)
        .where(CaseParty.case_id == case_id, CaseParty.state.in_(CURRENT))
        .order_by(CaseParty.invited_at, CaseParty.id)
    ).all()


def is_invited(utility: Value, firm_id: Value) -> ColumnElement[bool]:
    """Return the SQL condition for unanswered case invitations to a firm."""
    return and_(
        CaseParty.utility == utility,
        CaseParty.firm_id == firm_id,
        CaseParty.state == "invited",
    )


def list_invitations(session: Session, actor: Actor) -> Sequence[tuple[CaseParty, Case]]:
    """Return the case invitations that the actor's firm has not answered, newest first."""
    if not is_firm_reader(actor):
        return []
    rows = session.execute(
        select(CaseParty, Case)
        .join(Case, Case.id == CaseParty.case_id)
        .where(is_invited(actor.utility, actor.firm_id))
        .order_by(CaseParty.invited_at.desc(), CaseParty.id)
    )
    return [(party, case) for party, case in rows]


def lock(work: Work, party_id: str) -> tuple[CaseParty, Case]:
    """Lock and return an invited or active party and its case. Raises CaseInvitationNotFound.

    The case is locked first, as in every other operation that changes it.
    """
    case_id = work.session.scalar(
        select(CaseParty.case_id).where(
            CaseParty.id == party_id, CaseParty.utility == work.actor.utility
        )
    )
    case = work.session.get(Case, case_id, with_for_update=True) if case_id else None
    party = work.session.get(CaseParty, party_id, populate_existing=True) if case else None
    if case is None or party is None or party.state not in CURRENT:
        raise CaseInvitationNotFound
    return party, case


def list_of_firm(session: Session, firm: KnownFirm, case_ids: Sequence[str]) -> Sequence[CaseParty]:
    """Return the firm's invited and active party rows on the given locked cases."""
    return session.scalars(
        select(CaseParty).where(
            CaseParty.case_id.in_(case_ids),
            CaseParty.firm_id == firm.firm_id,
            CaseParty.state.in_(CURRENT),
        )
    ).all()


def copy_to_case(session: Session, case: Case) -> None:
    """Copy the active parties to `Case.parties`, the column that access control reads."""
    session.flush()
    taking_part = (party for party in list_current(session, case.id) if party.state == "active")
    case.parties = {party.firm_id: party.right for party in taking_part}
