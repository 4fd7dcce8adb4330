"""Word frequencies across all cases, read from PostgreSQL's planner statistics."""

from __future__ import annotations

from sqlalchemy import text
from sqlalchemy.orm import Session

from services.chassis import clock
from services.chassis.norway import plain_words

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
