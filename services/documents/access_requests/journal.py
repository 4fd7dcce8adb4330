"""Entry of answered access requests in the journals of their cases."""

from __future__ import annotations

from sqlalchemy import select

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.documents.access_requests import store
from services.documents.journal.letter_shielding import shield_new
from services.documents.journal.records import DOCUMENT_KINDS
from services.documents.journal.store import records
from services.documents.letters.letter import catalogue
from services.documents.letters.records import JOURNAL_LANGUAGE
from services.documents.model import AccessRequest, CaseAccess
from services.documents.store import cases

SOURCE = "access_request:"


def enter(work: Work, request: AccessRequest) -> None:
    """Enter the answer letter, which quotes the request, in each case that it concerns.

    The entry is internal, because it names the requester and may list other cases.
    """
    session, at = work.session, request.answered_at
    if at is None or request.letter is None:
        return
    named = {item.case_id for item in store.list_items(session, request.id)}
    remaining = select(CaseAccess.case_id).where(CaseAccess.case_id.in_(named))
    title = f"{catalogue().text('access.title', JOURNAL_LANGUAGE)} {request.reference}"
    for case_id in session.scalars(remaining.order_by(CaseAccess.case_id).with_for_update()).all():
        document_id = new_id()
        is_new = records.add(
            session,
            id=document_id,
            utility=request.utility,
            case_id=case_id,
            journal_type="X",
            firm_id=None,
            filename=f"{title}.pdf",
            title=title,
            dated_on=at.astimezone(OSLO).date(),
            kind=DOCUMENT_KINDS["internal"],
            record="internal",
            source=f"{SOURCE}{request.id}",
            correspondent="",
            by=request.answered_by,
            at=at,
            sheet=request.letter,
        )
        cases.number_sent(session, case_id)
        shield_new(work, case_id, [document_id] if is_new else [])
    request.is_journalled = True


def journal_access_requests(work: Work) -> int:
    """Enter a batch of the requests that an earlier release answered."""
    waiting = select(AccessRequest).where(
        AccessRequest.answered_at.is_not(None), ~AccessRequest.is_journalled
    )
    requests = work.session.scalars(waiting.order_by(AccessRequest.answered_at).limit(20)).all()
    for request in requests:
        enter(work, request)
    return len(requests)
