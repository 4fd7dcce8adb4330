"""A dictionary of the words in case addresses, used to correct misspelled searches."""

from __future__ import annotations

import re
from datetime import datetime

from sqlalchemy import func, select, text
from sqlalchemy.orm import Session

from services.cases.model import PlaceWord

MIN_SIMILARITY = 0.4
"""Minimum trigram similarity for a correction; one typo in eight letters gives about 0.5."""
_WORD = re.compile(r"[^\W\d_]{4,}")
"""Matches words of four or more letters; shorter words resemble too many others."""
_LEARN = text(
    """
    INSERT INTO place_word (utility, word)
    SELECT DISTINCT sent.utility, word
    FROM (SELECT DISTINCT utility FROM case_number) AS numbering
        JOIN "case" AS sent ON sent.utility = numbering.utility
            AND sent.submitted_at IS NOT NULL AND sent.sent_order > :since,
        regexp_split_to_table(lower(sent.place), '[^[:alpha:]]+') AS word
    WHERE length(word) > 3
    ON CONFLICT DO NOTHING RETURNING word
    """
)


def learn(session: Session, since: datetime) -> int:
    """Add the address words of cases submitted after `since`; return how many were new."""
    return len(session.execute(_LEARN, {"since": since}).all())


def correct(session: Session, utility: str, q: str) -> str:
    """Return the search with each longer word replaced by the closest known address word, if any.

    `Storgata 1, 5003 Fjordby` is cut to the street address, because cases do not store the town.
    """
    address = q.partition(",")[0]
    place = address if any(map(str.isdigit, address)) else q
    return _WORD.sub(lambda typed: _nearest(session, utility, typed[0].lower()), place)


def _nearest(session: Session, utility: str, typed: str) -> str:
    likeness = func.similarity(PlaceWord.word, typed)
    found = session.scalar(
        select(PlaceWord.word)
        .where(
            PlaceWord.utility == utility, PlaceWord.word.op("%")(typed), likeness >= MIN_SIMILARITY
        )
        .order_by(likeness.desc(), PlaceWord.word)
        .limit(1)
    )
    return found or typed
