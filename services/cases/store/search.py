"""Case lists with filters and keyset pagination (one query) and full-text search (at most two)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    select,
    true,
    tuple_,
)
from sqlalchemy.orm import InstrumentedAttribute, Session, load_only

from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.reading import ListCases
from services.cases.model import Case, CaseSeen, Zone
from services.cases.store import filters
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
from services.chassis.db import cursors
from services.chassis.db.work import Work

Column = InstrumentedAttribute[Any]
SORTS: dict[str, tuple[Column, bool]] = {
    "-updated": (Case.updated_at, True),
    "updated": (Case.updated_at, False),
    "due": (Case.due_order, False),
    "-submitted": (Case.sent_order, True),
}
LIST_COLUMNS = (
    Case.id,
    Case.number,
    Case.type,
    Case.type_title,
    Case.title,
    Case.status,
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
    Case.due_order,
    Case.sent_order,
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
SELECT id, ts_headline('norwegian', answers_text, query,
    'MaxFragments=1, MaxWords=12, MinWords=5, StartSel="", StopSel=""')
FROM "case", websearch_to_tsquery('norwegian', %(q)s) AS query
WHERE id = ANY(%(ids)s) AND to_tsvector('norwegian', answers_text) @@ query
"""


@dataclass(frozen=True)
class ListedCase:
    """A case in a list, with its zone name and the time the user last viewed it."""

    case: Case
    seen_at: datetime | None
    zone_name: str | None


def page(work: Work, wanted: ListCases) -> tuple[list[ListedCase], str | None]:
    """Return a page of cases and the next cursor, which is None on the last page."""
    wanted = wanted.model_copy(update={"q": ungroup_orgnr(wanted.q)})
    find = _searched if wanted.q.strip() else _listed
    rows = find(work, wanted)
    if len(rows) <= wanted.limit:
        return rows, None
    last = rows[wanted.limit - 1].case
    column = SORTS[wanted.sort][0]
    following = cursors.write(wanted.sort, getattr(last, column.key), last.id)
    return rows[: wanted.limit], following


def answer_excerpts(session: Session, case_ids: Sequence[str], q: str) -> dict[str, str]:
    """Return, per case, a short excerpt of the form answers that match the search."""
    if not q.strip() or not case_ids:
        return {}
    found = session.connection().exec_driver_sql(_EXCERPTS, {"q": q, "ids": list(case_ids)})
    return {row[0]: row[1] for row in found}


def _listed(work: Work, wanted: ListCases) -> list[ListedCase]:
    return _rows(work, wanted, select(Case).where(*_conditions(work, wanted)))


def _searched(work: Work, wanted: ListCases) -> list[ListedCase]:
    """Search with the query plan expected to be fastest for these terms (decision 43)."""
    conditions = _conditions(work, wanted)
    if number := full_number(wanted.q):
        return _rows(work, wanted, select(Case).where(*conditions, Case.number == number))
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
        if SORTS[wanted.sort][0] is Case.updated_at:
            return _rows(work, wanted, _newest_half_years_first(work, wanted, conditions))
    return _rows(work, wanted, _among_all(work, wanted, conditions))


def _among_first(wanted: ListCases, conditions: Conditions) -> Select[Case]:
    """Select a page of hits by scanning only the first cases in list order."""
    at = SORTS[wanted.sort][0]
    first = (
        select(Case.id, at.label("at"), Case.search, Case.pieces, Case.search_text)
        .where(*conditions)
        .order_by(*_order(wanted, at, Case.id))
        .limit(FIRST)
        .subquery()
    )
    hits = (
        select(first.c.id)
        .where(matching(wanted.q, first.c.search, first.c.pieces, first.c.search_text))
        .order_by(*_order(wanted, first.c.at, first.c.id))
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
    at, descending = SORTS[wanted.sort]
    order = _order(wanted, at, Case.id)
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
    at = SORTS[wanted.sort][0]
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
        .order_by(*_order(wanted, every.c.at, every.c.id))
        .limit(wanted.limit + 1)
        .subquery()
    )
    return select(Case).join(top, top.c.id == Case.id)


def _rows(work: Work, wanted: ListCases, query: Select[Case]) -> list[ListedCase]:
    mine = and_(CaseSeen.case_id == Case.id, CaseSeen.person_id == work.actor.user_id)
    its_zone = and_(Zone.utility == Case.utility, Zone.code == Case.zone)
    rows = work.session.execute(
        query.add_columns(CaseSeen.at, Zone.name)
        .outerjoin(CaseSeen, mine)
        .outerjoin(Zone, its_zone)
        .options(_LOAD_LIST_COLUMNS)
        .order_by(*_order(wanted, SORTS[wanted.sort][0], Case.id))
        .limit(wanted.limit + 1)
    )
    return [ListedCase(case, seen_at, zone_name) for case, seen_at, zone_name in rows]


def _conditions(work: Work, wanted: ListCases) -> Conditions:
    conditions = [in_list(work.actor, shared=wanted.shared), *filters.conditions(work, wanted)]
    if position := cursors.read(wanted.cursor, 3):
        conditions.append(_comes_after(wanted.sort, *position))
    return conditions


def _comes_after(wanted_sort: str, sort: str, at: str, case_id: str) -> ColumnElement[bool]:
    """Match rows after the cursor.

    Raises InvalidRequest if the cursor is for another sort order.
    """
    if sort != wanted_sort:
        raise cursors.refused()
    column, descending = SORTS[sort]
    here, position = tuple_(column, Case.id), tuple_(cursors.instant(at), case_id)
    return here < position if descending else here > position


def _order(wanted: ListCases, at: Any, case_id: Any) -> tuple[ColumnElement[Any], ...]:
    descending = SORTS[wanted.sort][1]
    return (at.desc(), case_id.desc()) if descending else (at.asc(), case_id.asc())
