"""Personal data export and audit log configuration of the documents service."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sqlalchemy import ColumnElement, exists, func, or_, select
from sqlalchemy.orm import Session

from services.chassis.db.own_data import ACTIVITY, Rows, Section
from services.chassis.db.tables import Audit
from services.chassis.db.trail import ids_of
from services.chassis.housekeeping import Records
from services.chassis.messages import Actor
from services.documents.model import AccessRequest, CaseAccess, Disposal, Document, Upload
from services.documents.store.access import is_on_side_of, shown_to_firms

NUMBER = func.coalesce(CaseAccess.number, "").label("about")


def files(actor: Actor) -> Rows:
    """Select metadata, without content, of the documents that the actor uploaded and may see."""
    sent = [Document.uploader_id == actor.user_id, is_on_side_of(actor, Document.firm_id)]
    if actor.audience == "contractor":
        sent.append(shown_to_firms())
    return (
        select(
            Document.id.label("key"),
            Document.created_at.label("at"),
            NUMBER,
            Document.filename,
            Document.kind,
            Document.size,
            Document.sha256,
            Document.state,
            Document.journal_number,
            Document.uploader_name,
        )
        .outerjoin(CaseAccess, CaseAccess.case_id == Document.case_id)
        .where(*sent, Document.utility == actor.utility, Document.removed_at.is_(None))
    )


def uploads(actor: Actor) -> Rows:
    """Select the uploads that the actor started but never completed."""
    sent = Upload.uploader_id == actor.user_id, is_on_side_of(actor, Upload.firm_id)
    return (
        select(
            Upload.id.label("key"),
            Upload.created_at.label("at"),
            NUMBER,
            Upload.filename,
            Upload.kind,
            Upload.size,
            Upload.uploader_name,
        )
        .outerjoin(CaseAccess, CaseAccess.case_id == Upload.case_id)
        .where(*sent, Upload.document_id.is_(None), Upload.utility == actor.utility)
    )


def sent_cases_only() -> ColumnElement[bool]:
    """Filter out audit entries about drafts, whose files are private to the firm."""
    case_id = func.substr(Audit.chain, func.strpos(Audit.chain, ":") + 1)  # folder ids have a colon
    sent = exists().where(CaseAccess.case_id == case_id, CaseAccess.number.is_not(None))
    disposed = exists().where(Disposal.case_id == case_id)
    return or_(~Audit.chain.startswith("case:") & ~Audit.chain.startswith("reads:"), sent, disposed)


def chain_names(session: Session, utility: str, chains: Sequence[str]) -> Mapping[str, str]:
    """Map the ids of audit log hash chains to their case numbers or access request references."""
    ids = ids_of(chains, "case", "reads")
    known = select(CaseAccess.case_id, CaseAccess.number).where(
        CaseAccess.case_id.in_(ids.values()), CaseAccess.utility == utility
    )
    disposed = select(Disposal.case_id, Disposal.number).where(
        Disposal.case_id.in_(ids.values()), Disposal.utility == utility
    )
    numbers = {case_id: number or "" for case_id, number in session.execute(known.union(disposed))}
    if requests := ids_of(chains, "access_request"):
        rows = select(AccessRequest).where(
            AccessRequest.id.in_(requests.values()), AccessRequest.utility == utility
        )
        numbers |= {row.id: row.reference for row in session.scalars(rows)}
    return {chain: numbers[id] for chain, id in {**ids, **requests}.items() if id in numbers}


RECORDS = Records(
    (Section("file", files), Section("upload", uploads), ACTIVITY),
    chain_names,
    (sent_cases_only(),),
)
"""The service's personal data export.

Files that the user has read appear in the activity section.
"""
