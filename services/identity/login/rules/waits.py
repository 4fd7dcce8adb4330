"""Throttling limits for failed attempts, per account and factor.

At most ten failures an hour are allowed, with growing delays from the fifth consecutive failure.
After a hundred consecutive failures the factor is disabled (NIST SP 800-63B-4, 3.2.2). Issuing a
new code never resets the counts.
"""

from __future__ import annotations

from datetime import timedelta

WINDOW = timedelta(hours=1)
MAX_IN_WINDOW = 10
MAX_CONSECUTIVE = 100
FREE_FAILURES = 4
FIRST_WAIT_SECONDS = 30
MAX_WAIT_SECONDS = 900


def wait_after(in_row: int) -> timedelta:
    """Return the delay after consecutive failures: none for four, then 30 s doubling to 15 min."""
    beyond = in_row - FREE_FAILURES
    if beyond <= 0:
        return timedelta(0)
    doubled = FIRST_WAIT_SECONDS * 2 ** min(beyond - 1, 10)
    return timedelta(seconds=min(doubled, MAX_WAIT_SECONDS))
