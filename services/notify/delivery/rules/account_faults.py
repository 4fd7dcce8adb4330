"""Timing of a queue that is paused because the provider rejects our account.

While a channel is paused, one waiting delivery at a time is sent as a probe. The first one that the
provider accepts ends the pause.
"""

from __future__ import annotations

from datetime import timedelta
from typing import Literal

Account = Literal["sms", "email", "call", "inbox", "sender"]
"""A channel, whose queue pauses; the IMAP mailbox; or our sender address, as bounces report it."""

SHORTEST_PAUSE = timedelta(seconds=15)
LONGEST_PAUSE = timedelta(minutes=2)
"""Between two probes. Frequent failed logins lock an account."""
OTHERS_FIRST = timedelta(seconds=10)
"""A rejected delivery waits this long past the next probe, so that another one is tried."""
LONGEST_WAIT = timedelta(days=30)
"""A pause no longer extends the life of a message of this age."""
ALERT_AFTER = timedelta(minutes=10)
"""A shorter fault, such as a rate limit, needs no administrator."""
SENDER_FAULT_LASTS = timedelta(hours=6)
"""From the latest bounce that blamed our sender. Nothing reports that such a fault is fixed."""


def pause_before_probe(lasted: timedelta) -> timedelta:
    """Return the time until the next probe; it doubles while the fault lasts."""
    return min(max(lasted, SHORTEST_PAUSE), LONGEST_PAUSE)


def pause_after_bounce(attempts: int) -> timedelta:
    """Return the time until a mail that bounced because of our sender is sent again."""
    return timedelta(hours=2 ** (attempts - 1))
