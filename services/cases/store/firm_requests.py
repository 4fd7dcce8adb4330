"""Queries for requests for more time and for takeovers.

A request stops waiting as soon as its case no longer needs it. The queries apply that rule
themselves, so their results do not depend on when the periodic task records it.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BindParameter, ColumnElement, Select, and_, exists, func, or_, select

from services.cases.contract.types.authors import written_by
from services.cases.contract.types.firm_requests import (
    FirmRequestView,
    RequestOutcome,
    RequestState,
)
from services.cases.contract.types.parties import ApplicantView
from services.cases.domain.statuses import ENDED
from services.cases.domain.transitions.base import APPROVED
from services.cases.domain.withheld import shown_to
from services.cases.model import Case, FirmRequest, Letter
from services.chassis.db.work import Work

Now = datetime | BindParameter[datetime]
MAX_LISTED = 200
FOR_TIME = FirmRequest.kind != "takeover"


def is_waiting(now: Now) -> ColumnElement[bool]:
    """Match the requests that await an answer. The query must join `Case`."""
    same_letter = exists().where(
        Letter.case_id == Case.id,
        Letter.closed_at.is_(None),
        Letter.sent_at <= FirmRequest.asked_at,
    )
    still_needed = or_(
        and_(
            FirmRequest.kind == "letter",
            Case.status == "information_requested",
            Case.due_at < FirmRequest.expires_at,
            same_letter.correlate(Case, FirmRequest),
        ),
        and_(
            FirmRequest.kind == "permit",
            Case.status.in_((*APPROVED, "appealed")),
            Case.lapses_at < FirmRequest.expires_at,
        ),
        and_(FirmRequest.kind == "work", Case.work_due_at < FirmRequest.expires_at),
        and_(~FOR_TIME, Case.status.not_in(ENDED), Case.firm_id == FirmRequest.applicant_id),
    )
    unanswered = and_(FirmRequest.state == "waiting", FirmRequest.expires_at > now)
    return and_(unanswered, func.coalesce(still_needed, False))


def has_time_request(now: Now) -> ColumnElement[bool]:
    """Match the cases that have a waiting request for more time."""
    return exists().where(FirmRequest.case_id == Case.id, FOR_TIME, is_waiting(now)).correlate(Case)


def is_time_requested(work: Work, case_id: str) -> bool:
    """Return whether the case has a waiting request for more time."""
    return bool(work.session.scalar(select(has_time_request(work.now)).where(Case.id == case_id)))


def with_cases(now: Now) -> Select[FirmRequest, Case, bool]:
    """Select requests, each with its case and whether it is waiting."""
    return select(FirmRequest, Case, is_waiting(now)).join(Case, Case.id == FirmRequest.case_id)


def list_of_case(work: Work, case: Case) -> list[FirmRequestView]:
    """Return the case's requests, newest first."""
    found = with_cases(work.now).where(Case.id == case.id).order_by(FirmRequest.asked_at.desc())
    return list_views(work, found)


def list_views(work: Work, found: Select[FirmRequest, Case, bool]) -> list[FirmRequestView]:
    """Run a query that is based on `with_cases`, and return its first rows as views."""
    rows = work.session.execute(found.limit(MAX_LISTED))
    return [view(work, request, case, waiting=waiting) for request, case, waiting in rows]


def state_of(request: FirmRequest, now: datetime, *, waiting: bool) -> RequestState:
    """Return the request's state. `waiting` is the value of `is_waiting`."""
    is_stale = request.state == "waiting" and not waiting
    return unanswered_outcome(request, now) if is_stale else request.state


def unanswered_outcome(request: FirmRequest, now: datetime) -> RequestOutcome:
    """Return the outcome of a request that stopped waiting without an answer.

    A takeover is never `obsolete`, which would reveal to the other firm how the case has changed.
    """
    return "expired" if request.kind == "takeover" or request.expires_at <= now else "obsolete"


def _authors(request: FirmRequest) -> dict[str, str]:
    """The applicant answers a takeover, and staff a request for more time."""
    answering = request.applicant_id if request.kind == "takeover" else ""
    return written_by(request.firm_id, "reason") | written_by(answering, "answer")


def view(work: Work, request: FirmRequest, case: Case, *, waiting: bool) -> FirmRequestView:
    """Build the view, hiding the case from a firm that has only asked to take it over."""
    actor = work.actor
    sees_case = actor.audience != "contractor" or actor.firm_id == case.firm.firm_id
    whole = FirmRequestView(
        firm_request_id=request.id,
        kind=request.kind,
        state=state_of(request, work.now, waiting=waiting),
        case_id=case.id if sees_case else None,
        number=case.number,
        place=case.place if sees_case else "",
        firm=request.firm,
        applicant=ApplicantView.of(request.firm) if request.firm_id else case.applicant,
        asked_by=request.asked_by,
        asked_at=request.asked_at,
        reason=request.reason,
        deadline=request.deadline,
        until=request.until,
        expires_at=request.expires_at,
        answer=request.answer,
        settled_at=request.settled_at,
        written_by=_authors(request),
    )
    return shown_to(actor, case.withheld, whole)
