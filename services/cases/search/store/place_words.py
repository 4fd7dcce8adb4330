"""The words of places with cases, so that a search knows what a misspelled one was meant to be."""

from __future__ import annotations

import re
from datetime import datetime

from sqlalchemy import func, select, text
from sqlalchemy.orm import Session

from services.cases.model import PlaceWord

ALIKE = 0.4
"""Of the letter triples two words have together, the share they have in common: one letter wrong,
missing or too many in a word of eight leaves about half."""
_WORD = re.compile(r"[^\W\d_]{4,}")
"""Shorter words are near too many others."""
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
    """Remember the places of cases sent in since then; returns how many words were new."""
    return len(session.execute(_LEARN, {"since": since}).all())


def correct(session: Session, utility: str, q: str) -> str:
    """The search with each longer word as the one nearest to it; unchanged when none is near.

    Of `Storgata 1, 5003 Fjordby` the address is left: cases do not say which town they are in.
    """
    address = q.partition(",")[0]
    place = address if any(map(str.isdigit, address)) else q
    return _WORD.sub(lambda typed: _nearest(session, utility, typed[0].lower()), place)


def _nearest(session: Session, utility: str, typed: str) -> str:
    likeness = func.similarity(PlaceWord.word, typed)
    found = session.scalar(
        select(PlaceWord.word)
        .where(PlaceWord.utility == utility, PlaceWord.word.op("%")(typed), likeness >= ALIKE)
        .order_by(likeness.desc(), PlaceWord.word)
        .limit(1)
    )
    return found or typed
