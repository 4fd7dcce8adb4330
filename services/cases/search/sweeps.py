"""Periodic tasks of the case search."""

from __future__ import annotations

from datetime import timedelta

from services.cases.search.store import place_words
from services.chassis.db.work import Work

LEARNED_FROM = timedelta(days=1)
"""Cases sent in so lately are looked through for new words; more than a restart takes."""


def learn_place_words(work: Work) -> int:
    """Remember the streets of new cases, for searches that are nearly spelled right."""
    return place_words.learn(work.session, work.now - LEARNED_FROM)
