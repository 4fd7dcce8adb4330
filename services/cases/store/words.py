"""SQL conditions for full-text search of cases.

A search matches Norwegian word stems and prefixes of names, numbers, addresses and answers. A
single word also matches any substring of a name or an address. A street and a phone number match in
any of their spellings.
"""

from __future__ import annotations

import re
from math import prod
from typing import Any

from sqlalchemy import (
    ColumnElement,
    ScalarSelect,
    Subquery,
    and_,
    case,
    cast,
    func,
    or_,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import TSQUERY, TSVECTOR, array
from sqlalchemy.orm import Session

from services.cases.model import Case
from services.cases.model.case_indexes import FOUND_BY
from services.chassis import clock
from services.chassis.norway import plain_words, searched_phone
from services.chassis.norway.streets import with_street_keys

REREAD_SECONDS = 600.0
MIN_CACHED_SHARE = 0.01
"""Minimum share of cases that a word must occur in to be cached."""
_READ = text(
    """
    SELECT attname, known.word, known.share
    FROM pg_stats,
        unnest(CAST(CAST(most_common_elems AS text) AS text[]), most_common_elem_freqs)
            AS known (word, share)
    WHERE schemaname = 'public' AND tablename = 'case' AND attname IN ('search', 'pieces')
        AND known.word <> '' AND known.share > :notable
    """
)
MIN_SUBSTRING_LENGTH = 3
"""Minimum length of a substring search, which uses a trigram index."""
COMMON = 0.1
"""Share of cases above which a word is too common to be worth looking up in the index."""
INDEXED_WORDS = func.found_by(*(getattr(Case, name) for name in FOUND_BY), type_=TSVECTOR)
"""The tsvector expression that the full-text index of cases is built on."""
_GROUPED_ORGNR = re.compile(r"\b(\d{3})\s(\d{3})\s(\d{3})\b")
_BETWEEN_WORDS = re.compile(r"(?<!\d) | (?![^\W\d](?![^ ,;]))")
"""Word separator. A house number and its letter stay together, as a case may omit the space."""
_SEARCH_OPERATORS = re.compile(r'"|(^|\s)(-|or\s)', re.IGNORECASE)
"""Matches search operators (`"per eier"`, `-lekkasje`, `kum or sluk`), which tie words together."""


class WordShares:
    """A cache of word frequencies, which change slowly.

    The frequencies choose the query plan of a search and never affect its results.
    """

    def __init__(self) -> None:
        self._known: dict[str, dict[str, float]] = {}
        """Share of cases by word, for the `search` (stems) and `pieces` (word parts) columns."""
        self._read_at = float("-inf")

    def of(self, session: Session, words: list[str]) -> list[float]:
        """Return, per word, the share of cases that contain it as a word or prefix; 0 if rare.

        A single search word also matches inside other words. Single letters and short numbers must
        match exactly.
        """
        if clock.monotonic() - self._read_at > REREAD_SECONDS:
            self._read_at = clock.monotonic()
            self._known = {"search": {}, "pieces": {}}
            for column, word, share in session.execute(_READ, {"notable": MIN_CACHED_SHARE}):
                self._known[column]["".join(plain_words(word))] = share
        alone = len(words) == 1
        return [min((self._of(part, alone) for part in plain_words(w)), default=1) for w in words]

    def _of(self, part: str, alone: bool) -> float:
        is_whole = len(part) < (4 if part.isdigit() else 2)
        return max(
            sum(
                share
                for word, share in known.items()
                if word == part
                or (not is_whole and (word.startswith(part) or (alone and part in word)))
            )
            for known in self._known.values()
        )


shares = WordShares()


def ungroup_orgnr(q: str) -> str:
    """Remove the spaces from organisation numbers: `312 124 718` is indexed as `312124718`."""
    return _GROUPED_ORGNR.sub(r"\1\2\3", q)


def searches_substrings(q: str) -> bool:
    """Return whether the search also matches substrings.

    Only a single alphabetic word does. For several words or for numbers it would dominate the query
    cost (decision 12), and users normally type prefixes.
    """
    word = q.strip()
    return word.isalpha() and len(word) >= MIN_SUBSTRING_LENGTH


def share_of_cases(session: Session, q: str) -> float:
    """Estimate the share of all cases that contain every word of the search."""
    return prod(shares.of(session, q.split()))


def matching(q: str, search: Any, pieces: Any, search_text: Any) -> ColumnElement[bool]:
    """Return the SQL condition that all words match by stem or by prefix, ignoring accents."""
    found = [search.op("@@")(_stems(q)), pieces.op("@@")(func.beginnings(q))]
    if keyed := _as_stored(q):
        found.append(pieces.op("@@")(func.beginnings(keyed)))
    return or_(*found, _has_substring(search_text, q)) if searches_substrings(q) else or_(*found)


def in_index(session: Session, q: str, mark: Any = None) -> ColumnElement[bool]:
    """Return an index-backed condition for a superset of `matching`.

    `mark` restricts it to the cases indexed with that marker token.
    """
    requested = _index_query(q, _uncommon(session, q))
    if keyed := _as_stored(q):
        by_keys = func.beginnings(_uncommon(session, keyed))
        requested = requested.op("||", return_type=TSQUERY())(by_keys)
    if mark is None:
        found = INDEXED_WORDS.op("@@")(requested)
        return or_(found, _has_substring(Case.search_text, q)) if searches_substrings(q) else found
    found = INDEXED_WORDS.op("@@")(requested.op("&&", return_type=TSQUERY())(mark))
    if not searches_substrings(q):
        return found
    return or_(found, and_(INDEXED_WORDS.op("@@")(mark), _has_substring(Case.search_text, q)))


def has_phone(written: ColumnElement[Any], phone: str) -> ColumnElement[bool]:
    """Return the SQL condition that a text contains an E.164 number, however it is grouped."""
    digits = func.regexp_replace(written, "[^0-9]", "", "g")
    return digits.like(f"%{phone.removeprefix('+47').removeprefix('+')}%")


def firm_mark(utility: str, firm_id: str) -> ColumnElement[Any]:
    """Return the marker token under which a firm's cases at a utility are indexed."""
    return cast(func.quote_literal(f"@{utility}/{firm_id}"), TSQUERY)


def half_year_marks(utility: str, at: ScalarSelect[Any], *, descending: bool) -> Subquery:
    """Return three rows of index marker tokens, which group a utility's cases by last update.

    The groups are the half-year of `at`, the next half-year in list order, and all others.
    """
    # OFFSET stops PostgreSQL from planning `at` again for each of its four uses.
    first = select(func.half_year(at).label("number")).offset(0).subquery()
    own, following = (
        cast(func.quote_literal(func.concat(f"~{utility}/", first.c.number + offset)), TSQUERY)
        for offset in (0, -1 if descending else 1)
    )
    others = func.tsquery_not(own.op("||", return_type=TSQUERY())(following), type_=TSQUERY)
    return select(func.unnest(array([own, following, others])).label("mark")).subquery()


def _as_stored(q: str) -> str:
    """Return a phone number as E.164, or the search with its streets' keys; otherwise empty."""
    if phone := searched_phone(q):
        return phone
    keyed = "" if _SEARCH_OPERATORS.search(q) else with_street_keys(q)
    return keyed if "#" in keyed else ""


def _stems(q: str) -> ColumnElement[Any]:
    return func.websearch_to_tsquery("norwegian", q)


def _has_substring(search_text: Any, q: str) -> ColumnElement[bool]:
    part: ColumnElement[bool] = search_text.like(func.plain_text(f"%{q.strip()}%"))
    return part


def _uncommon(session: Session, q: str) -> str:
    """Drop very common words from the index lookup; they are checked on the rows found.

    With a million cases, scanning the index entries for `Firma` and `nr` took fifteen times as long
    as reading the few rows with `1234`.
    """
    words = _BETWEEN_WORDS.split(" ".join(q.split()))
    if len(words) == 1 or _SEARCH_OPERATORS.search(q):
        return q
    each = zip(words, shares.of(session, words), strict=True)
    return " ".join(word for word, share in each if share <= COMMON) or q


def _index_query(q: str, text: str) -> ColumnElement[Any]:
    """Build the tsquery for `text`, or for all of `q` if they are stop words (`og`, `til`)."""
    if text == q:
        return _stems_or_prefixes(q)
    return case(
        (func.numnode(_stems(text)) == 0, _stems_or_prefixes(q)), else_=_stems_or_prefixes(text)
    )


def _stems_or_prefixes(q: str) -> ColumnElement[Any]:
    return _stems(q).op("||", return_type=TSQUERY())(func.beginnings(q))
