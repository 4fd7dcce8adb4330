"""How often a phone on call is used, and which reports it hears of one by one.

No report is refused and none is left out. What is limited is how they are told: every source (a
caller's network) has its first few reports told in their own words, and what it sends beyond them
is gathered, so that a flood from some does not hide a report from another. The service and the
lifeline keep the same rules, each by its own count.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

A_MINUTE = timedelta(seconds=70)
"""A minute, and what may pass between the decision to call and the ring."""
MOST_CALLS = 3
"""To one phone within a minute. The service and the lifeline together: six."""
MOST_GATHERED_CALLS = 2
"""Of those, calls that tell only of gathered reports: one is always left for another source."""
MOST_TEXTS = (90, 20, 10)
"""Texts to one phone within a minute, beyond which a source's first, second and third report is
gathered. The first has the most room: many sources that flood leave some for one that does not."""
GATHERING = timedelta(seconds=10)
"""How long gathered reports wait for more of them before the phone is called."""


def is_gathered(source_count: int) -> bool:
    """True for what a source sends beyond its first few reports."""
    return source_count > len(MOST_TEXTS)


def has_own_text(source_count: int, texts_lately: int) -> bool:
    """True when a report is texted in its own words to a phone that had so many texts lately."""
    return not is_gathered(source_count) and texts_lately < MOST_TEXTS[source_count - 1]


def free_at(source_count: int, calls: Sequence[datetime]) -> datetime | None:
    """When a phone may be called, by its calls of the last minute, oldest first; None: at once.

    `source_count` is that of the report the call begins with, the lowest among those it tells of.
    """
    most = MOST_GATHERED_CALLS if is_gathered(source_count) else MOST_CALLS
    return calls[-most] + A_MINUTE if len(calls) >= most else None


def call_order(source_count: int, reported_at: datetime) -> tuple[int, float]:
    """Sorts reports for one call: sources that sent the fewest first, then the newest."""
    return source_count, -reported_at.timestamp()
