"""Queries for access requests and the documents that they cover."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from services.chassis.db import moving_lists, restores
from services.chassis.messages import Actor
from services.documents.contract.access_requests import (
    AccessRequestAnswered,
    AccessRequestNotFound,
)
from services.documents.contract.operations.access_requests import ListAccessRequests
from services.documents.model import AccessRequest, CaseAccess, Document, RequestedDocument
from services.documents.store.access import visible_to


def has_open_request() -> ColumnElement[bool]:
    """Filter `CaseAccess` to the cases that have a document in an unanswered request."""
    return exists().where(
        RequestedDocument.case_id == CaseAccess.case_id,
        AccessRequest.id == RequestedDocument.request_id,
        AccessRequest.answered_at.is_(None),
    )


def take_number(session: Session, utility: str, year: int) -> int:
    """Return the year's next request number, which is reserved until the transaction ends."""
    key = func.hashtextextended(f"access_request:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
    last = select(func.max(AccessRequest.number)).where(
        AccessRequest.utility == utility, AccessRequest.year == year
    )
    return max(session.scalar(last) or 0, restores.floor(session, series(utility, year))) + 1


def series(utility: str, year: int) -> str:
    return f"access_request:{utility}:{year}"


def find(session: Session, actor: Actor, request_id: str, *, lock: bool = False) -> AccessRequest:
    """Return a request of the actor's utility. Raises AccessRequestNotFound."""
    query = select(AccessRequest).where(
        AccessRequest.id == request_id, AccessRequest.utility == actor.utility
    )
    found = session.scalar(query.with_for_update() if lock else query)
    if found is None:
        raise AccessRequestNotFound
    return found


def lock_open(session: Session, actor: Actor, request_id: str) -> AccessRequest:
    """Lock an open request. Raises AccessRequestNotFound, AccessRequestAnswered."""
    found = find(session, actor, request_id, lock=True)
    if found.answered_at:
        raise AccessRequestAnswered
    return found


def page_requests(
    session: Session, utility: str, wanted: ListAccessRequests
) -> tuple[Sequence[AccessRequest], str | None]:
    """Return a page of requests and the next cursor. Raises InvalidRequest."""
    query = select(AccessRequest).where(AccessRequest.utility == utility)
    answered_at = AccessRequest.answered_at
    query = query.where(answered_at.is_not(None) if wanted.answered else answered_at.is_(None))
    rows, cursor = moving_lists.page(
        session,
        wanted,
        query,
        by=answered_at if wanted.answered else AccessRequest.due_on,
        ids=[AccessRequest.id],
        moved=moving_lists.written(AccessRequest),
        limit=wanted.limit,
        descending=wanted.answered,
    )
    return [request for (request,) in rows], cursor


def list_items(session: Session, request_id: str) -> Sequence[RequestedDocument]:
    """List a request's documents in order of case and journal number."""
    return session.scalars(
        select(RequestedDocument)
        .where(RequestedDocument.request_id == request_id)
        .order_by(RequestedDocument.case_number, RequestedDocument.journal_number)
    ).all()


def list_entries_of_case(session: Session, actor: Actor, number: str) -> list[Document] | None:
    """List a case's requestable entries, or return None if no received case has this number."""
    case_id = session.scalar(
        select(CaseAccess.case_id).where(
            CaseAccess.number.in_({number, number.upper()}), CaseAccess.received, visible_to(actor)
        )
    )
    if case_id is None:
        return None
    return list(session.scalars(_requestable(actor).where(Document.case_id == case_id)))


def list_entries(
    session: Session, actor: Actor, ids: Collection[str]
) -> list[tuple[Document, str]]:
    """List the requestable entries among `ids`, each with its case number."""
    rows = session.execute(_requestable(actor).where(Document.id.in_(ids)))
    return [(row, number or "") for row, number in rows]


def _requestable(actor: Actor) -> Select[Document, str | None]:
    return (
        select(Document, CaseAccess.number)
        .join(CaseAccess, CaseAccess.case_id == Document.case_id)
        .where(
            visible_to(actor),
            Document.journal_number.is_not(None),
            Document.redacts.is_(None),
            *_is_available(),
        )
        .order_by(Document.journal_number)
    )


def find_available(session: Session, ids: Collection[str], *, lock: bool) -> dict[str, Document]:
    """Return the documents that are neither withdrawn nor deleted, keyed by id."""
    query = select(Document).where(Document.id.in_(ids), *_is_available()).order_by(Document.id)
    return {row.id: row for row in session.scalars(query.with_for_update() if lock else query)}


def find_newest_copies(session: Session, originals: Collection[Document]) -> dict[str, Document]:
    """Return the newest redacted copies, in any state, keyed by the original's id."""
    copies = select(Document).where(
        Document.case_id.in_({row.case_id for row in originals}),
        Document.redacts.in_([row.id for row in originals]),
        Document.replaced_by.is_(None),
        Document.removed_at.is_(None),
    )
    return {row.redacts or "": row for row in session.scalars(copies.order_by(Document.created_at))}


def _is_available() -> tuple[ColumnElement[bool], ...]:
    return Document.state == "accepted", Document.removed_at.is_(None)
