"""Rate limits for calls and SMS to an on-call phone.

No report is rejected or dropped. The first few reports from each source (the reporter's network)
get their own SMS, and later ones are batched, so that a flood from one source cannot hide a report
from another. The service and the lifeline apply the same rules with separate counters.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

RATE_WINDOW = timedelta(seconds=70)
"""The rate-limit window: one minute plus the delay between queueing a call and the phone
ringing.
"""
MAX_CALLS = 3
"""Calls to one phone per window. The service and the lifeline together can make six."""
MAX_BATCHED_CALLS = 2
"""Calls per window about batched or repeated reports only, so that one is left for a new one."""
MAX_SMS = (90, 20, 10)
"""SMS per phone and window, above which a source's first, second and third report is batched.

The first has the highest limit, so that flooding sources leave room for a new one.
"""
MAX_SMS_FOR_REPEATS = 10
"""SMS per phone and window, above which a report that was paged before shares one."""
BATCH_DELAY = timedelta(seconds=10)
"""How long batched reports wait for more before the phone is called."""


def is_batched(source_count: int) -> bool:
    """Return whether a report is paged in a batch because its network has already sent several."""
    return source_count > len(MAX_SMS)


def has_own_sms(source_count: int, texts_lately: int, *, is_repeat: bool = False) -> bool:
    """Return whether a report gets its own SMS, given how many the phone was sent recently."""
    if is_batched(source_count):
        return False
    return texts_lately < (MAX_SMS_FOR_REPEATS if is_repeat else MAX_SMS[source_count - 1])


def free_at(
    source_count: int, calls: Sequence[datetime], *, is_repeat: bool = False
) -> datetime | None:
    """Return when a phone may be called again, or None if it may be called now.

    `calls` are the times of its calls in the current window, oldest first. `source_count` is the
    lowest among the reports in the call.
    """
    most = MAX_BATCHED_CALLS if is_repeat or is_batched(source_count) else MAX_CALLS
    return calls[-most] + RATE_WINDOW if len(calls) >= most else None


def call_order(source_count: int, reported_at: datetime) -> tuple[int, float]:
    """Return a report's sort key in a call: networks with fewest reports first, then newest."""
    return source_count, -reported_at.timestamp()
