"""Firms that a case was transferred from, each with a snapshot taken at the transfer."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, and_, false, select, type_coerce
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.cases.contract.types.case import CaseView
from services.cases.model import Case, KnownFirm, PreviousFirm
from services.cases.store.access import is_firm_reader
from services.cases.store.cases import not_found
from services.chassis.db.reads import record_case_read
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.norway import Property


def save(work: Work, case: Case, snapshot: CaseView) -> None:
    """Store the snapshot that the outgoing applicant will see after the transfer."""
    work.session.merge(
        PreviousFirm(
            case_id=case.id,
            firm_id=case.firm_id,
            utility=case.utility,
            until=work.now,
            snapshot=snapshot,
        )
    )
    case.previous_firms = sorted({*case.previous_firms, case.firm_id})


def delete(session: Session, case: Case, firm_id: str) -> None:
    """Delete a firm's snapshot because the case has returned to that firm."""
    previous = session.get(PreviousFirm, (case.id, firm_id))
    if previous is not None:
        session.delete(previous)
    case.previous_firms = [each for each in case.previous_firms if each != firm_id]


def get(work: Work, case_id: str) -> PreviousFirm:
    """Return the snapshot of a case transferred from the actor's firm. Raises CaseNotFound."""
    previous = work.session.scalar(
        select(PreviousFirm).where(PreviousFirm.case_id == case_id, _is_own(work.actor))
    )
    if previous is None:
        raise not_found(work.session, case_id)
    record_case_read(work, case_id)
    return previous


def list_own(session: Session, actor: Actor, on: Property | None = None) -> Sequence[PreviousFirm]:
    """Return the snapshots of the cases transferred from the actor's firm, latest first.

    With `on`, only the snapshots that name that gnr/bnr.
    """
    own = select(PreviousFirm).where(_is_own(actor))
    if on is not None:
        plot = on.model_dump(include={"kommunenr", "gnr", "bnr"})
        own = own.where(type_coerce(PreviousFirm.snapshot, JSONB).contains({"properties": [plot]}))
    return session.scalars(own.order_by(PreviousFirm.until.desc())).all()


def move_to(session: Session, firm: KnownFirm, into: str, rows: Sequence[Case]) -> None:
    """Move a merged firm's snapshots of the given locked cases to the firm `into`."""
    by_id = {case.id: case for case in rows}
    snapshots = select(PreviousFirm).where(
        PreviousFirm.case_id.in_(by_id), PreviousFirm.firm_id == firm.firm_id
    )
    for previous in session.scalars(snapshots).all():
        case = by_id[previous.case_id]
        others = [each for each in case.previous_firms if each != firm.firm_id]
        if into in {case.firm_id, *others}:
            session.delete(previous)
        else:
            previous.firm_id = into
            others = sorted({*others, into})
        case.previous_firms = others


def _is_own(actor: Actor) -> ColumnElement[bool]:
    if not is_firm_reader(actor):
        return false()
    return and_(PreviousFirm.utility == actor.utility, PreviousFirm.firm_id == actor.firm_id)
