"""The metric of telephone accounts that their provider rejects.

It is set even if the other provider takes the message, in which case no queue is paused.
"""

from __future__ import annotations

from prometheus_client import Gauge

from services.chassis import clock

FAULTS = Gauge(
    "telephone_account_fault",
    "1 while a telephone provider rejects our account",
    ["provider", "account", "setting"],
)
LASTS_SECONDS = 6 * 3600
"""How long a fault is reported. It must expire, as the second provider may be unused for weeks."""
_until: dict[tuple[str, str, str], float] = {}


def note_rejected(provider: str, channel: str, setting: str) -> None:
    """Set the provider's fault metric for the channel `sms` or `call`."""
    labels = (provider, channel, setting)
    _until[labels] = clock.monotonic() + LASTS_SECONDS
    FAULTS.labels(*labels).set_function(lambda: clock.monotonic() < _until[labels])


def note_accepted(provider: str, channel: str) -> None:
    """Clear the provider's fault metric for this channel."""
    for labels in list(_until):
        if labels[:2] == (provider, channel):
            _until[labels] = float("-inf")
