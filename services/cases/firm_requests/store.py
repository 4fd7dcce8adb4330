"""Queries that lock and list requests, and that limit takeover attempts."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache

from sqlalchemy import Executable, bindparam, delete, func, or_, select

from services.cases.contract.request_errors import FirmRequestNotFound, TooManyTakeovers
from services.cases.contract.types.firm_requests import FirmRequestView
from services.cases.domain.statuses import ENDED
from services.cases.firm_requests.rules import ATTEMPT_WINDOW, MAX_ATTEMPTS, RECENT
from services.cases.model import Case, FirmRequest, TakeoverAttempt
from services.cases.store import cases, firm_requests
from services.cases.store.access import FIRM_ID, UTILITY, is_firm_reader, parameters, visible
from services.cases.store.due import BATCH_SIZE
from services.cases.store.firm_requests import FOR_TIME, is_waiting, with_cases
from services.chassis.db.planned import planned_with_constants
from services.chassis.db.work import Work
from services.chassis.ids import new_id


def lock(work: Work, request_id: str) -> tuple[FirmRequest, Case, bool]:
    """Lock a request's case, and return both with whether the request is waiting.

    The caller must check the actor's access. Raises FirmRequestNotFound for another utility's.
    """
    session, utility = work.session, work.actor.utility
    case_id = session.scalar(select(FirmRequest.case_id).filter_by(id=request_id, utility=utility))
    if case_id is None or cases.lock_for_event(session, case_id, utility) is None:
        raise FirmRequestNotFound
    request, case, waiting = session.execute(
        with_cases(work.now).where(FirmRequest.id == request_id)
    ).one()
    return request, case, waiting


def find_open_case(work: Work, number: str) -> Case | None:
    """Return the utility's open case with this number, without an access check."""
    found = select(Case).filter_by(utility=work.actor.utility, number=number)
    return work.session.scalar(found.where(Case.status.not_in(ENDED)))


def list_of_firm(work: Work) -> list[FirmRequestView]:
    """Return the waiting and recent requests by the actor's firm or about its cases."""
    if not is_firm_reader(work.actor):
        return []
    requested = {**parameters(work.actor), "now": work.now, "recent": work.now - RECENT}
    rows = work.session.execute(_of_firm(), requested)
    return [firm_requests.view(work, each, case, waiting=waiting) for each, case, waiting in rows]


@cache
def _of_firm() -> Executable:
    now = bindparam("now", type_=FirmRequest.asked_at.type)
    return planned_with_constants(
        with_cases(now)
        .where(
            FirmRequest.utility == UTILITY,
            or_(FirmRequest.state == "waiting", FirmRequest.asked_at > bindparam("recent")),
            or_(Case.firm_id == FIRM_ID, ~FOR_TIME & (FirmRequest.firm_id == FIRM_ID)),
        )
        .order_by(is_waiting(now).desc(), FirmRequest.asked_at.desc())
        .limit(firm_requests.MAX_LISTED)
    )


def list_for_time(work: Work) -> list[FirmRequestView]:
    """Return the waiting requests for more time on the cases that the actor may see."""
    found = with_cases(work.now).where(
        FirmRequest.utility == work.actor.utility,
        visible(work.actor),
        FOR_TIME,
        is_waiting(work.now),
    )
    return firm_requests.list_views(work, found.order_by(FirmRequest.asked_at))


def lock_stale(work: Work) -> Sequence[tuple[FirmRequest, Case]]:
    """Lock the requests that are stored as waiting but no longer are, and their cases."""
    rows = work.session.execute(
        with_cases(work.now)
        .where(FirmRequest.state == "waiting", ~is_waiting(work.now))
        .limit(BATCH_SIZE)
        .with_for_update(of=[Case, FirmRequest], skip_locked=True)
    )
    return [(request, case) for request, case, _ in rows]


def count_attempt(work: Work) -> None:
    """Record a takeover attempt by the actor's firm. Raises TooManyTakeovers."""
    session, own = work.session, {"utility": work.actor.utility, "firm_id": work.actor.firm_id}
    # Serialise the firm's attempts, so that parallel guesses cannot pass the limit.
    key = func.hashtextextended(f"takeover:{work.actor.firm_id}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
    since = work.now - ATTEMPT_WINDOW
    recent = session.scalars(
        select(TakeoverAttempt.at).filter_by(**own).where(TakeoverAttempt.at > since)
    ).all()
    if len(recent) >= MAX_ATTEMPTS:
        raise TooManyTakeovers(retry_after=int((min(recent) - since).total_seconds()) + 1)
    session.add(TakeoverAttempt(id=new_id(), at=work.now, **own))


def purge_attempts(work: Work) -> None:
    """Delete the attempts that no longer count."""
    old = TakeoverAttempt.at <= work.now - ATTEMPT_WINDOW
    work.session.execute(delete(TakeoverAttempt).where(old))
