"""Periodic tasks of the case search."""

from __future__ import annotations

from datetime import timedelta

from services.cases.search.store import place_words
from services.chassis.db.work import Work

LOOKBACK = timedelta(days=1)
"""How far back submitted cases are scanned for new address words; longer than a restart."""


def learn_place_words(work: Work) -> int:
    """Add the street names of new cases to the dictionary that corrects misspelled searches."""
    return place_words.learn(work.session, work.now - LOOKBACK)
