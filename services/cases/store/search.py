"""Case lists with filters, keyset pagination and full-text search."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    func,
    select,
    true,
    union,
)
from sqlalchemy.orm import Session, load_only

from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.queue import MAX_TOTAL
from services.cases.model import Case, CaseSeen, Zone
from services.cases.store import filters, message_search, sorting
from services.cases.store.access import in_list, side_of
from services.cases.store.words import (
    firm_mark,
    half_year_marks,
    in_index,
    matching,
    searches_substrings,
    share_of_cases,
    ungroup_orgnr,
)
from services.chassis.db.work import Work

LIST_COLUMNS = (
    Case.id,
    Case.number,
    Case.type,
    Case.type_title,
    Case.title,
    Case.status,
    Case.case_class,
    Case.decision,
    Case.waiting_on,
    Case.firm_id,
    Case.firm_name,
    Case.firm_orgnr,
    Case.current_firm,
    Case.place,
    Case.zone,
    Case.caseworker_id,
    Case.caseworker_name,
    Case.current_caseworker_name,
    Case.submitted_at,
    Case.expected_by,
    Case.due_at,
    Case.asked_at,
    Case.updated_at,
    Case.version,
    Case.urgent,
    Case.edited_by_id,
    Case.edited_by_name,
    Case.edited_at,
    Case.firm_news_at,
    Case.utility_news_at,
    Case.proposal,
)
_LOAD_LIST_COLUMNS = load_only(*LIST_COLUMNS, raiseload=True)
SEARCHED = (Case.search, Case.pieces, Case.search_text)
Conditions = list[ColumnElement[bool]]
FREQUENT, FIRST = 0.01, 4000
"""Thresholds for searching by scanning in list order: a term that occurs in more than the share
`FREQUENT` of all cases is expected to fill a page within the first `FIRST` cases.
"""
MAX_ID_LOOKUPS = 300
"""Maximum hits that are fetched by id, without narrowing by firm or date first."""
_EXCERPTS = """
SELECT id, ts_headline('norwegian', answers_text, query, %(options)s)
FROM "case", websearch_to_tsquery('norwegian', %(q)s) AS query
WHERE id = ANY(%(ids)s) AND to_tsvector('norwegian', answers_text) @@ query
"""


@dataclass(frozen=True)
class ListedCase:
    """A case in a list, with its zone name and the time the user last viewed it."""

    case: Case
    seen_at: datetime | None
    zone_name: str | None
    sort_key: str | datetime
    found_in_message: str = ""


def page(work: Work, wanted: ListCases) -> tuple[list[ListedCase], str | None]:
    """Return a page of cases and the next cursor, which is None on the last page."""
    wanted = wanted.model_copy(update={"q": ungroup_orgnr(wanted.q)})
    find = _searched_with_messages if wanted.q.strip() else _listed
    rows = find(work, wanted)
    if len(rows) <= wanted.limit:
        return rows, None
    last = rows[wanted.limit - 1]
    return rows[: wanted.limit], sorting.cursor_after(wanted.sort, last.sort_key, last.case.id)


def count(work: Work, wanted: ListCases) -> int:
    """Count the cases on all pages of a list, stopping at `MAX_TOTAL` + 1."""
    wanted = wanted.model_copy(update={"q": ungroup_orgnr(wanted.q), "cursor": ""})
    q, cases = wanted.q.strip(), select(Case.id).where(*_conditions(work, wanted))
    parts = [cases]
    if number := full_number(q):
        parts = [cases.where(Case.number == number)]
    elif q:
        hits = cases.where(matching(q, *SEARCHED).is_(True))
        if share_of_cases(work.session, q) <= FREQUENT:
            hits = hits.where(in_index(work.session, q))
        parts = [hits, cases.where(message_search.has_matching_message(work.actor, q))]
    found = union(*(part.limit(MAX_TOTAL + 1) for part in parts)).subquery()
    return min(work.session.scalar(select(func.count()).select_from(found)) or 0, MAX_TOTAL + 1)


def answer_excerpts(session: Session, case_ids: Sequence[str], q: str) -> dict[str, str]:
    """Return, per case, a short excerpt of the form answers that match the search."""
    if not q.strip() or not case_ids:
        return {}
    values = {"q": q, "ids": list(case_ids), "options": message_search.EXCERPT}
    found = session.connection().exec_driver_sql(_EXCERPTS, values)
    return {row[0]: row[1] for row in found}


def _listed(work: Work, wanted: ListCases) -> list[ListedCase]:
    conditions = _conditions(work, wanted)
    if sorting.has_index(wanted.sort):
        return _rows(work, wanted, select(Case).where(*conditions))
    # Sort ids and keys only, and join the other tables to the page alone.
    order = sorting.order(wanted.sort, sorting.key(wanted.sort), Case.id)
    top = select(Case.id).where(*conditions).order_by(*order).limit(wanted.limit + 1).subquery()
    return _rows(work, wanted, select(Case).join(top, top.c.id == Case.id))


def _searched_with_messages(work: Work, wanted: ListCases) -> list[ListedCase]:
    """Merge a page of hits in the cases with a page of hits in their messages."""
    conditions = _conditions(work, wanted)
    if number := full_number(wanted.q):
        return _rows(work, wanted, select(Case).where(*conditions, Case.number == number))
    rows = _searched(work, wanted, conditions)
    by_message = work.session.scalars(
        select(Case.id)
        .where(*conditions, message_search.has_matching_message(work.actor, wanted.q))
        .order_by(*sorting.order(wanted.sort, sorting.key(wanted.sort), Case.id))
        .limit(wanted.limit + 1)
    ).all()
    if not by_message:
        return rows
    quotes = message_search.excerpts(work.session, work.actor, by_message, wanted.q)
    either = Case.id.in_([*by_message, *(row.case.id for row in rows)])
    merged = _rows(work, wanted, select(Case).where(either))
    return [replace(row, found_in_message=quotes.get(row.case.id, "")) for row in merged]


def _searched(work: Work, wanted: ListCases, conditions: Conditions) -> list[ListedCase]:
    """Search with the query plan expected to be fastest for these terms (decision 43)."""
    in_utility = side_of(work.actor) == "staff"
    if share_of_cases(work.session, wanted.q) > FREQUENT:
        if not in_utility:
            fits = matching(wanted.q, *SEARCHED).is_(True)
            return _rows(work, wanted, select(Case).where(*conditions, fits))
        rows = _rows(work, wanted, _among_first(wanted, conditions))
        if len(rows) > wanted.limit:
            return rows
    elif in_utility and not filters.has_filters(wanted):
        if searches_substrings(wanted.q):
            few = _find_few(work, wanted.q)
            if len(few) <= MAX_ID_LOOKUPS:
                return _rows(work, wanted, select(Case).where(*conditions, Case.id.in_(few)))
        if sorting.key(wanted.sort) is Case.updated_at:
            return _rows(work, wanted, _newest_half_years_first(work, wanted, conditions))
    return _rows(work, wanted, _among_all(work, wanted, conditions))


def _among_first(wanted: ListCases, conditions: Conditions) -> Select[Case]:
    """Select a page of hits by scanning only the first cases in list order."""
    at = sorting.key(wanted.sort)
    first = (
        select(Case.id, at.label("at"), Case.search, Case.pieces, Case.search_text)
        .where(*conditions)
        .order_by(*sorting.order(wanted.sort, at, Case.id))
        .limit(FIRST)
        .subquery()
    )
    hits = (
        select(first.c.id)
        .where(matching(wanted.q, first.c.search, first.c.pieces, first.c.search_text))
        .order_by(*sorting.order(wanted.sort, first.c.at, first.c.id))
        .limit(wanted.limit + 1)
        .subquery()
    )
    return select(Case).join(hits, hits.c.id == Case.id)


def _find_few(work: Work, q: str) -> Sequence[str]:
    """Return the ids of the utility's matching cases, at most `MAX_ID_LOOKUPS` + 1."""
    found = select(Case.id).where(Case.utility == work.actor.utility, in_index(work.session, q))
    return work.session.scalars(found.limit(MAX_ID_LOOKUPS + 1)).all()


def _newest_half_years_first(work: Work, wanted: ListCases, conditions: Conditions) -> Select[Case]:
    """Select search hits in three groups by last update until the page is full: the half-year in
    which the list starts, the next half-year, then all others.

    Each group is sorted separately.
    """
    at, descending = sorting.key(wanted.sort), sorting.is_descending(wanted.sort)
    order = sorting.order(wanted.sort, at, Case.id)
    begins = select(at).where(*conditions).order_by(*order).limit(1).scalar_subquery()
    marks = half_year_marks(work.actor.utility, begins, descending=descending)
    within = (
        select(Case.id)
        .where(
            in_index(work.session, wanted.q, marks.c.mark),
            and_(*conditions, matching(wanted.q, *SEARCHED)).is_(True),  # forces the text index
        )
        .order_by(*order)
        .limit(wanted.limit + 1)
        .lateral()
    )
    hits = select(within.c.id).select_from(marks.join(within, true()))
    top = hits.limit(wanted.limit + 1).subquery()
    return select(Case).join(top, top.c.id == Case.id)


def _among_all(work: Work, wanted: ListCases, conditions: Conditions) -> Select[Case]:
    """Select all hits, then sort them.

    Used for a firm's own cases, filtered lists and sort orders that do not follow half-years.
    """
    at = sorting.key(wanted.sort)
    own = side_of(work.actor) == "firm" and not wanted.shared
    mark = firm_mark(work.actor.utility, work.actor.firm_id) if own else None
    every = (
        select(Case.id, at.label("at"))
        .where(
            *conditions,
            in_index(work.session, wanted.q, mark),
            matching(wanted.q, *SEARCHED).is_(True),
        )
        .cte()
        .prefix_with("MATERIALIZED")
    )
    top = (
        select(every.c.id)
        .order_by(*sorting.order(wanted.sort, every.c.at, every.c.id))
        .limit(wanted.limit + 1)
        .subquery()
    )
    return select(Case).join(top, top.c.id == Case.id)


def _rows(work: Work, wanted: ListCases, query: Select[Case]) -> list[ListedCase]:
    mine = and_(CaseSeen.case_id == Case.id, CaseSeen.person_id == work.actor.user_id)
    its_zone = and_(Zone.utility == Case.utility, Zone.code == Case.zone)
    rows = work.session.execute(
        query.add_columns(CaseSeen.at, Zone.name, sorting.key(wanted.sort).label("sort_key"))
        .outerjoin(CaseSeen, mine)
        .outerjoin(Zone, its_zone)
        .options(_LOAD_LIST_COLUMNS)
        .order_by(*sorting.order(wanted.sort, sorting.key(wanted.sort), Case.id))
        .limit(wanted.limit + 1)
    )
    return [ListedCase(*row) for row in rows]


def _conditions(work: Work, wanted: ListCases) -> Conditions:
    return [
        in_list(work.actor, shared=wanted.shared),
        *filters.conditions(work, wanted),
        *sorting.after_cursor(wanted.sort, wanted.cursor),
    ]
