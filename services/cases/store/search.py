"""Case lists with filters, keyset pagination and full-text search.

A page takes two statements. The first finds its ids, and is planned for its actual values because
the best index depends on them. The second reads the rows (`list_rows.py`).
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from functools import cache, lru_cache
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    bindparam,
    exists,
    false,
    func,
    literal_column,
    select,
    true,
    type_coerce,
    union,
    union_all,
)
from sqlalchemy.dialects.postgresql import JSONB, distinct_on
from sqlalchemy.orm import Session, aliased

from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.queue import MAX_TOTAL
from services.cases.model import Case, CaseMessage
from services.cases.model.case import answer
from services.cases.model.case_indexes import OWN_REFERENCE, PIECES, SEARCH, answer_to
from services.cases.model.dialogue import MESSAGE_WORDS
from services.cases.store import filters, list_rows, sorting
from services.cases.store.access import (
    HAS_WITHHELD_ANSWERS,
    OPEN_TITLE,
    has_quotations_hidden_from,
    reads_internal_text,
    side_of,
)
from services.cases.store.dialogue import readable_by
from services.cases.store.list_rows import ListedCase
from services.cases.store.words import (
    firm_mark,
    half_year_marks,
    has_phone,
    in_index,
    matching,
    searches_substrings,
    share_of_cases,
    ungroup_orgnr,
)
from services.chassis.db import moving_lists
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.norway import searched_phone

EXCERPT = 'MaxFragments=1, MaxWords=12, MinWords=5, StartSel="", StopSel=""'
SEARCHED = (Case.search, Case.pieces, Case.search_text)
_SHARED_ANSWERS = (
    "replace(' ' || answers_text || ' ', "
    f"' ' || coalesce({answer_to(OWN_REFERENCE)}, '') || ' ', ' ')"
)
SEARCHED_BY_PARTY: tuple[Any, ...] = (
    *(literal_column(sql.replace("answers_text", _SHARED_ANSWERS)) for sql in (SEARCH, PIECES)),
    Case.search_text,
)
"""`SEARCHED` without the applicant's own reference, computed for each of a party's cases."""
Conditions = tuple[ColumnElement[bool], ...]
Hits = Sequence[tuple[str, str | datetime]]
"""The ids and sort keys of a page and of the first case after it, in list order."""
FREQUENT, FIRST = 0.01, 4000
"""Thresholds for searching by scanning in list order: a term that occurs in more than the share
`FREQUENT` of all cases is expected to fill a page within the first `FIRST` cases.
"""
MAX_ID_LOOKUPS = 300
"""Maximum hits that are fetched by id, without narrowing by firm or date first."""


def has_matching_message(actor: Actor, q: str) -> ColumnElement[bool]:
    """Match the cases with a message that the actor may read and that contains all the words."""
    return Case.id.in_(select(CaseMessage.case_id).where(_matches(actor, q)))


def excerpts(session: Session, actor: Actor, case_ids: Collection[str], q: str) -> dict[str, str]:
    """Return, per case, a short excerpt of the latest matching message that the actor may read."""
    if not case_ids:
        return {}
    quoted = func.ts_headline("norwegian", CaseMessage.text, _query(q), EXCERPT)
    latest = (
        select(CaseMessage.case_id, quoted)
        .where(CaseMessage.case_id.in_(case_ids), _matches(actor, q))
        .ext(distinct_on(CaseMessage.case_id))
        .order_by(CaseMessage.case_id, CaseMessage.number.desc())
    )
    return {row[0]: row[1] for row in session.execute(latest)}


def _matches(actor: Actor, q: str) -> ColumnElement[bool]:
    return and_(
        CaseMessage.utility == actor.utility,
        _readable(actor),
        ~_message_is_withheld(actor) if searched_phone(q) else true(),
        literal_column(MESSAGE_WORDS).op("@@")(_query(q)),
        func.querytree(_query(q)) != "T",  # `-word` alone would match almost every message
    )


def _readable(actor: Actor) -> ColumnElement[bool]:
    if actor.audience != "contractor":
        return true() if reads_internal_text(actor) else false()
    return readable_by(actor.audience) & ~_message_is_withheld(actor)


@cache
def _case_of_message() -> type[Case]:
    """Build the alias once, because it copies every column of the case."""
    return aliased(Case)


def _message_is_withheld(actor: Actor) -> ColumnElement[bool]:
    case = _case_of_message()
    withheld = type_coerce(case.withheld, JSONB)["messages"].has_key(CaseMessage.id)
    return exists().where(
        case.id == CaseMessage.case_id, withheld | has_quotations_hidden_from(actor, case)
    )


def _query(q: str) -> ColumnElement[Any]:
    return func.websearch_to_tsquery("norwegian", q)


class _Listing(NamedTuple):
    """A requested list, and the bind parameters of its conditions."""

    work: Work
    wanted: ListCases
    shape: filters.Shape
    values: dict[str, Any]

    @classmethod
    def of(cls, work: Work, wanted: ListCases) -> _Listing:
        if wanted.q:
            wanted = wanted.model_copy(update={"q": ungroup_orgnr(wanted.q)})
        if side_of(work.actor) == "staff":
            wanted = wanted.model_copy(update={"sort": wanted.sort.replace("due", "queue_due")})
        values = filters.values(work, wanted) | sorting.cursor_values(wanted.sort, wanted.cursor)
        values["limit"] = wanted.limit + 1
        return cls(work, wanted, filters.shape_of(work.actor, wanted), values)

    @property
    def continued(self) -> bool:
        return "last_id" in self.values

    @property
    def conditions(self) -> Conditions:
        return _conditions(self.shape, self.wanted.sort, continued=self.continued)

    @property
    def not_by_withheld(self) -> Conditions:
        """For firms, a case with withheld answers must match without its form.

        Staff read those answers, but a phone number that is among them does not find the case.
        """
        if side_of(self.work.actor) != "firm":
            phone = searched_phone(self.wanted.q)
            withheld = type_coerce(Case.withheld, JSONB)["answers"].astext
            return (has_phone(withheld, phone).is_not(True),) if phone else ()
        names = Case.number, OPEN_TITLE, Case.place, Case.property_text, Case.type_text
        text = func.concat_ws(" ", *names, Case.firm_name, answer(OWN_REFERENCE))
        words = func.to_tsvector("norwegian", text), func.pieces_of(text), func.plain_text(text)
        is_hidden = HAS_WITHHELD_ANSWERS | has_quotations_hidden_from(self.work.actor)
        return (~is_hidden | matching(self.wanted.q, *words),)

    def run(self, statement: Select[Any, Any]) -> Hits:
        return self.work.session.connection().execute(statement, self.values).all()

    def first(self, ids: Select[str]) -> Hits:
        return self.run(_first(ids, self.wanted.sort))


def page(work: Work, wanted: ListCases) -> tuple[list[ListedCase], str | None]:
    """Return a page of cases and the next cursor, which is None on the last page."""
    quotes: dict[str, str] = {}

    def listing_at(cursor: str) -> _Listing:
        return _Listing.of(work, wanted.model_copy(update={"cursor": cursor}))

    def in_order(cursor: str) -> moving_lists.Page:
        listing = listing_at(cursor)
        sort = listing.wanted.sort
        if wanted.q.strip():
            hits, found = _searched_with_messages(listing)
            quotes.update(found)
        else:
            hits = listing.run(_listed(listing.shape, sort, continued=listing.continued))
        return paginate(hits, wanted.limit, lambda x: sorting.cursor_after(sort, x[1], x[0]))

    shown, cursor = moving_lists.in_two_passes(
        work.session,
        wanted,
        in_order,
        lambda: _moved(listing_at("")),
        ids=[Case.id],
        limit=wanted.limit,
    )
    rows = list_rows.read(work, [row[0] for row in shown])
    if quotes:
        rows = [row._replace(found_in_message=quotes.get(row.id, "")) for row in rows]
    return rows, cursor


def _moved(listing: _Listing) -> Select[str]:
    q, moved = listing.wanted.q.strip(), sorting.moved(listing.wanted.sort)
    if not q:
        return select(Case.id).where(*listing.conditions, moved).params(listing.values)
    hits = union(*(each.where(moved).correlate(None) for each in _all_hits(listing, q)))
    return select(Case.id).where(Case.id.in_(hits)).params(listing.values)


def first_pages(work: Work, lists: Sequence[ListCases]) -> list[list[ListedCase]]:
    """Return the first page of each list, reading all their rows in one statement. Ignores `q`.

    The later lists only make up for a short first one: if its page is full, they are left empty.
    """
    pages: list[list[str]] = []
    for wanted in lists:
        if pages and len(pages[0]) == lists[0].limit:
            pages.append([])
            continue
        listing = _Listing.of(work, wanted)
        hits = listing.run(_listed(listing.shape, listing.wanted.sort, continued=False))
        pages.append([case_id for case_id, _key in hits[: wanted.limit]])
    rows = {row.id: row for row in list_rows.read(work, [x for ids in pages for x in ids])}
    return [[rows[case_id] for case_id in ids if case_id in rows] for ids in pages]


def count(work: Work, wanted: ListCases) -> int:
    """Count the cases on all pages of a list, stopping at `MAX_TOTAL` + 1."""
    listing = _Listing.of(work, wanted.model_copy(update={"cursor": ""}))
    q = listing.wanted.q.strip()
    statement = _count_union(*_all_hits(listing, q)) if q else _count_listed(listing.shape)
    values = listing.values | {"limit": MAX_TOTAL + 1}
    return min(work.session.scalar(statement, values) or 0, MAX_TOTAL + 1)


@lru_cache(maxsize=filters.MAX_SHAPES)
def _count_listed(shape: filters.Shape) -> Select[int]:
    return _count_union(select(Case.id).where(*filters.conditions(shape)))


def _all_hits(listing: _Listing, q: str) -> list[Select[str]]:
    work, cases = listing.work, select(Case.id).where(*listing.conditions)
    if number := full_number(q):
        return [cases.where(Case.number == number)]
    shared = listing.wanted.shared
    hits = cases.where(matching(q, *(SEARCHED_BY_PARTY if shared else SEARCHED)).is_(True))
    hits = hits.where(*listing.not_by_withheld)
    if not shared and share_of_cases(work.session, q) <= FREQUENT:
        hits = hits.where(in_index(work.session, q))
    return [hits, cases.where(has_matching_message(work.actor, q))]


def _count_union(*parts: Select[str]) -> Select[int]:
    found = union(*(part.limit(bindparam("limit")) for part in parts)).subquery()
    return select(func.count()).select_from(found)


@lru_cache(maxsize=filters.MAX_SHAPES)
def _listed(shape: filters.Shape, sort: str, *, continued: bool) -> Select[Any, Any]:
    """Select a page. No index serves alternatives in order, so each gets a page of its own."""
    turns = filters.turns(shape.turn_of or frozenset())
    others = shape._replace(turn_of=None) if turns else shape
    cases = select(Case.id).where(*_conditions(others, sort, continued=continued))
    if not turns:
        return _first(cases, sort)
    hits = union_all(*(_first(cases.where(each), sort) for each in turns)).subquery()
    in_order = select(hits).order_by(*sorting.order(sort, hits.c.sort_key, hits.c.id))
    return in_order.limit(bindparam("limit"))


def _conditions(shape: filters.Shape, sort: str, *, continued: bool) -> Conditions:
    return (*filters.conditions(shape), *([sorting.after_cursor(sort)] if continued else []))


def _first(ids: Select[str], sort: str) -> Select[Any, Any]:
    """Select the `Hits` among the cases."""
    key = sorting.key(sort)
    in_order = ids.add_columns(key.label("sort_key")).order_by(*sorting.order(sort, key, Case.id))
    return in_order.limit(bindparam("limit"))


def _searched_with_messages(listing: _Listing) -> tuple[Hits, dict[str, str]]:
    """Merge the hits in cases with those in their messages, and return the messages' excerpts."""
    work, q, cases = listing.work, listing.wanted.q, select(Case.id).where(*listing.conditions)
    if number := full_number(q):
        return listing.first(cases.where(Case.number == number)), {}
    hits = _searched(listing)
    by_message = listing.first(cases.where(has_matching_message(work.actor, q)))
    if not by_message:
        return hits, {}
    ids = [case_id for case_id, _key in by_message]
    either = {*ids, *(case_id for case_id, _key in hits)}
    if len(either) > len(hits):
        hits = listing.first(select(Case.id).where(Case.id.in_(either))) if hits else by_message
    return hits, excerpts(work.session, work.actor, ids, q)


def _searched(listing: _Listing) -> Hits:
    """Search with the query plan expected to be fastest for these terms (decision 43)."""
    work, wanted = listing.work, listing.wanted
    conditions = (*listing.conditions, *listing.not_by_withheld)
    if wanted.shared:
        fits = matching(wanted.q, *SEARCHED_BY_PARTY).is_(True)
        return listing.first(select(Case.id).where(*conditions, fits))
    in_utility = side_of(work.actor) == "staff"
    if share_of_cases(work.session, wanted.q) > FREQUENT:
        if not in_utility:
            fits = matching(wanted.q, *SEARCHED).is_(True)
            return listing.first(select(Case.id).where(*conditions, fits))
        hits = listing.first(_among_first(wanted, conditions))
        if len(hits) > wanted.limit:
            return hits
    elif in_utility and not filters.has_filters(wanted):
        if searches_substrings(wanted.q):
            few = _find_few(work, wanted.q)
            if len(few) <= MAX_ID_LOOKUPS:
                among = select(Case.id).where(*conditions, Case.id.in_(few))
                return listing.first(among) if few else []
        if sorting.key(wanted.sort) is Case.updated_at:
            return listing.first(_newest_half_years_first(work, wanted, conditions))
    return listing.first(_among_all(work, wanted, conditions))


def _among_first(wanted: ListCases, conditions: Conditions) -> Select[str]:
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
    return select(Case.id).join(hits, hits.c.id == Case.id)


def _find_few(work: Work, q: str) -> Sequence[str]:
    """Return the ids of the utility's matching cases, at most `MAX_ID_LOOKUPS` + 1."""
    found = select(Case.id).where(Case.utility == work.actor.utility, in_index(work.session, q))
    return work.session.scalars(found.limit(MAX_ID_LOOKUPS + 1)).all()


def _newest_half_years_first(work: Work, wanted: ListCases, conditions: Conditions) -> Select[str]:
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
    return select(Case.id).join(top, top.c.id == Case.id)


def _among_all(work: Work, wanted: ListCases, conditions: Conditions) -> Select[str]:
    """Select all hits, then sort them.

    Used for a firm's own cases, filtered lists and sort orders that do not follow half-years.
    """
    at = sorting.key(wanted.sort)
    own = side_of(work.actor) == "firm"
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
    return select(Case.id).join(top, top.c.id == Case.id)
