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
"""The second provider may not be used again for weeks, so a fault also ends by itself."""
_until: dict[tuple[str, str, str], float] = {}


def note_rejected(provider: str, channel: str, setting: str) -> None:
    """Raise the metric for `sms` or `call`."""
    labels = (provider, channel, setting)
    _until[labels] = clock.monotonic() + LASTS_SECONDS
    FAULTS.labels(*labels).set_function(lambda: clock.monotonic() < _until[labels])


def note_accepted(provider: str, channel: str) -> None:
    """End the provider's faults on this channel."""
    for labels in list(_until):
        if labels[:2] == (provider, channel):
            _until[labels] = float("-inf")
