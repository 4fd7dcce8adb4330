"""Queries for the overview: capped counts of pending cases, and when a user viewed a case."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import ColumnElement, ScalarSelect, and_, func, or_, select
from sqlalchemy.dialects.postgresql import insert

from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.enums import Status
from services.cases.domain import lifecycle
from services.cases.domain.transitions.base import TO_BE_BUILT
from services.cases.model import Case, CaseParty, CaseSeen
from services.cases.store import parties, search
from services.cases.store.access import in_list
from services.chassis.db.work import Work

MAX_COUNT = 100
"""Cap on counts: the page shows "100+", and the query costs the same for any firm."""
RECENT = timedelta(days=30)
MAX_LISTED = 5
FIRMS_TURN = sorted(
    lifecycle.statuses_waiting_on("firm") - {"draft"} | {*TO_BE_BUILT, "completion_reported"}
)
"""Statuses in which it can be the firm's turn, including to deliver documentation or fix faults."""


def count(work: Work) -> dict[str, int]:
    """Return all counts of the overview page in one query."""
    firm = and_(Case.status.in_(FIRMS_TURN), Case.waiting_on == "firm")
    utility = and_(
        Case.status.in_(sorted(lifecycle.statuses_waiting_on("utility"))),
        Case.waiting_on == "utility",
    )
    row = work.session.execute(
        select(
            _capped_count(work, firm).label("ours"),
            _capped_count(work, and_(firm, _contributes(work)), shared=True).label("shared"),
            _invitations(work).label("invitations"),
            _capped_count(work, utility).label("theirs"),
            _capped_count(work, Case.status == "draft").label("drafts"),
            _unread(work).label("unread"),
        )
    ).one()
    return dict(row._mapping)


def count_with_status(work: Work, statuses: Sequence[Status]) -> int:
    """Count the visible cases with any of the statuses, up to `MAX_COUNT`."""
    return work.session.scalar(select(_capped_count(work, Case.status.in_(statuses)))) or 0


def list_waiting(work: Work) -> list[search.ListedCase]:
    """Return the first cases that wait on the firm, by deadline; drafts are excluded."""
    waiting = ListCases(status=FIRMS_TURN, waiting_on="firm", sort="due", limit=MAX_LISTED)
    rows, _ = search.page(work, waiting)
    return rows


def mark_seen(work: Work, case: Case) -> None:
    """Record that the actor has viewed the case now."""
    work.session.execute(
        insert(CaseSeen)
        .values(person_id=work.actor.user_id, case_id=case.id, at=work.now)
        .on_conflict_do_update(index_elements=["person_id", "case_id"], set_={"at": work.now})
    )


def _capped_count(
    work: Work, condition: ColumnElement[bool], *, shared: bool = False
) -> ScalarSelect[int]:
    listed = in_list(work.actor, shared=shared)
    some = select(Case.id).where(listed, condition).limit(MAX_COUNT).subquery()
    return select(func.count()).select_from(some).scalar_subquery()


def _contributes(work: Work) -> ColumnElement[bool]:
    """Match cases on which the actor's firm is a party with the `contribute` right; a read-only
    party has nothing to answer.
    """
    return Case.parties.contains({work.actor.firm_id: "contribute"})


def _invitations(work: Work) -> ScalarSelect[int]:
    some = select(CaseParty.id).where(parties.is_invited(work.actor)).limit(MAX_COUNT).subquery()
    return select(func.count()).select_from(some).scalar_subquery()


def _unread(work: Work) -> ScalarSelect[int]:
    news = Case.firm_news_at if work.actor.audience == "contractor" else Case.utility_news_at
    mine = and_(CaseSeen.case_id == Case.id, CaseSeen.person_id == work.actor.user_id)
    some = (
        select(Case.id)
        .outerjoin(CaseSeen, mine)
        .where(
            in_list(work.actor),
            Case.updated_at > work.now - RECENT,
            news > work.now - RECENT,
            or_(CaseSeen.at.is_(None), CaseSeen.at < news),
        )
        .limit(MAX_COUNT)
        .subquery()
    )
    return select(func.count()).select_from(some).scalar_subquery()
