"""Searching cases by what somebody types: words in their Norwegian forms, beginnings of names,
numbers, addresses and answers, and for a single word any part of a name or an address."""

from __future__ import annotations

import re
from math import prod
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Subquery, and_, case, cast, func, or_, select
from sqlalchemy.dialects.postgresql import TSQUERY, TSVECTOR, array
from sqlalchemy.orm import Session

from services.cases.model import Case
from services.cases.model.case_indexes import FOUND_BY
from services.cases.store.word_shares import WordShares

SHORTEST_PART = 3
"""Letters a trigram needs."""
COMMON = 0.1
"""What stands in more than this share of all cases narrows little, and its list in the index is
long."""
FOUND_WORDS = func.found_by(*(getattr(Case, name) for name in FOUND_BY), type_=TSVECTOR)
"""What the index of words knows of a case."""
shares = WordShares()
_GROUPED_ORGNR = re.compile(r"\b(\d{3})\s(\d{3})\s(\d{3})\b")
_BETWEEN_WORDS = re.compile(r"(?<!\d) | (?![^\W\d](?![^ ,;]))")
"""A house number and its letter are one word, since the case may have them without a space."""
_MORE_THAN_WORDS = re.compile(r'"|(^|\s)(-|or\s)', re.IGNORECASE)
"""`"per eier"`, `-lekkasje`, `kum or sluk`: a word means something only beside the others."""


def without_groups(q: str) -> str:
    """An organisation number is shown as `312 124 718` and found as `312124718`."""
    return _GROUPED_ORGNR.sub(r"\1\2\3", q)


def has_parts(q: str) -> bool:
    """Whether the inside of words is looked through.

    Only for one word of letters: for several, or for numbers, that costs more than all the rest
    (decision 12), and a beginning is what one types.
    """
    word = q.strip()
    return word.isalpha() and len(word) >= SHORTEST_PART


def share_of_cases(session: Session, q: str) -> float:
    """How large a share of all cases should have every word of the search."""
    return prod(shares.of(session, q.split()))


def matching(q: str, search: Any, pieces: Any, search_text: Any) -> ColumnElement[bool]:
    """Every word in some form, or every piece by its beginning; accents are forgiven."""
    found = [search.op("@@")(_forms(q)), pieces.op("@@")(func.beginnings(q))]
    return or_(*found, _has_part(search_text, q)) if has_parts(q) else or_(*found)


def in_index(session: Session, q: str, mark: Any = None) -> ColumnElement[bool]:
    """At least what is `matching`, found by the indexes; with a mark only what has it."""
    asked = _asked(q, _uncommon(session, q))
    if mark is None:
        found = FOUND_WORDS.op("@@")(asked)
        return or_(found, _has_part(Case.search_text, q)) if has_parts(q) else found
    found = FOUND_WORDS.op("@@")(asked.op("&&", return_type=TSQUERY())(mark))
    if not has_parts(q):
        return found
    return or_(found, and_(FOUND_WORDS.op("@@")(mark), _has_part(Case.search_text, q)))


def firm_mark(utility: str, firm_id: str) -> ColumnElement[Any]:
    """How the index of words knows a firm's cases at a utility."""
    return cast(func.quote_literal(f"@{utility}/{firm_id}"), TSQUERY)


def half_year_marks(utility: str, at: ScalarSelect[Any], *, descending: bool) -> Subquery:
    """Three rows of `mark`: how it knows a utility's cases that changed last in the half-year of
    `at`, in the one that follows in the list, and in any other."""
    # OFFSET keeps PostgreSQL from planning `at` anew for each of its four uses.
    first = select(func.half_year(at).label("number")).offset(0).subquery()
    own, following = (
        cast(func.quote_literal(func.concat(f"~{utility}/", first.c.number + away)), TSQUERY)
        for away in (0, -1 if descending else 1)
    )
    others = func.tsquery_not(own.op("||", return_type=TSQUERY())(following), type_=TSQUERY)
    return select(func.unnest(array([own, following, others])).label("mark")).subquery()


def _forms(q: str) -> ColumnElement[Any]:
    return func.websearch_to_tsquery("norwegian", q)


def _has_part(search_text: Any, q: str) -> ColumnElement[bool]:
    part: ColumnElement[bool] = search_text.like(func.plain_text(f"%{q.strip()}%"))
    return part


def _uncommon(session: Session, q: str) -> str:
    """The search without what very many cases have: that is looked for in what the rest finds.

    To follow the lists of `Firma` and `nr` through a million cases took fifteen times as long as
    to read the few with `1234`.
    """
    words = _BETWEEN_WORDS.split(" ".join(q.split()))
    if len(words) == 1 or _MORE_THAN_WORDS.search(q):
        return q
    each = zip(words, shares.of(session, words), strict=True)
    return " ".join(word for word, share in each if share <= COMMON) or q


def _asked(q: str, words: str) -> ColumnElement[Any]:
    """Some of its words, in both ways; all of them where those are `og` or `til`, which have no
    forms: then the others may be enough."""
    if words == q:
        return _either(q)
    return case((func.numnode(_forms(words)) == 0, _either(q)), else_=_either(words))


def _either(q: str) -> ColumnElement[Any]:
    return _forms(q).op("||", return_type=TSQUERY())(func.beginnings(q))
