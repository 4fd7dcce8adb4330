"""Timing of a queue that is paused because the provider rejects our account.

While a channel is paused, one waiting delivery at a time is sent as a probe. The first one that the
provider accepts ends the pause.
"""

from __future__ import annotations

from datetime import timedelta
from typing import Literal

Account = Literal["sms", "email", "call", "inbox", "sender"]
"""An account that can be rejected: a channel, the IMAP mailbox, or our sender address (from
bounces).
"""

SHORTEST_PAUSE = timedelta(seconds=15)
LONGEST_PAUSE = timedelta(minutes=2)
"""The longest interval between two test sends (probes) on a paused channel.

Probes back off, as frequent failed logins lock an account.
"""
OTHERS_FIRST = timedelta(seconds=10)
"""Extra delay for a rejected delivery, so that a different one tests the paused channel next."""
LONGEST_WAIT = timedelta(days=30)
"""The age after which a paused channel no longer extends a message's expiry."""
ALERT_AFTER = timedelta(minutes=10)
"""How long a fault lasts before administrators are alerted; rate limits clear sooner."""
SENDER_FAULT_LASTS = timedelta(hours=6)
"""How long a sender fault lasts after the latest bounce. Nothing reports when it is fixed."""


def pause_before_probe(lasted: timedelta) -> timedelta:
    """Return the time until a paused channel's next test send; it doubles while the fault lasts."""
    return min(max(lasted, SHORTEST_PAUSE), LONGEST_PAUSE)


def pause_after_bounce(attempts: int) -> timedelta:
    """Return the time until a mail that bounced because of our sender is sent again."""
    return timedelta(hours=2 ** (attempts - 1))
