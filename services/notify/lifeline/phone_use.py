"""Rate-limit counters for the lifeline's own calls and SMS.

They are in memory: a restart resets them, which allows a few extra calls and delays no report.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime
from threading import Lock

from services.notify.delivery.rules.call_limits import RATE_WINDOW, free_at, has_own_sms


class PhoneUse:
    """Thread-safe counters of recent calls and SMS per phone."""

    def __init__(self) -> None:
        self._calls: defaultdict[str, list[datetime]] = defaultdict(list)
        self._texts: defaultdict[str, list[datetime]] = defaultdict(list)
        self._lock = Lock()

    def may_call(
        self, phone: str, source_count: int, now: datetime, by_others: Sequence[datetime] = ()
    ) -> bool:
        """Count a call and return True if the limit, shared with other lifelines, allows it."""
        with self._lock:
            calls = self._calls[phone] = _of_last_minute(self._calls[phone], now)
            if free_at(source_count, sorted([*calls, *by_others])) is not None:
                return False
            calls.append(now)
            return True

    def not_called(self, phone: str, at: datetime) -> None:
        """Uncount the call made at `at`, because the provider rejected it."""
        with self._lock:
            self._calls[phone] = [each for each in self._calls[phone] if each != at]

    def may_text(self, phone: str, source_count: int, now: datetime, by_others: int = 0) -> bool:
        """Count an SMS and return True if the rate limit allows the report its own SMS."""
        with self._lock:
            texts = self._texts[phone] = _of_last_minute(self._texts[phone], now)
            if not has_own_sms(source_count, len(texts) + by_others):
                return False
            texts.append(now)
            return True


def _of_last_minute(times: list[datetime], now: datetime) -> list[datetime]:
    """Return the times within the rate-limit window. Future times (clock set back) are dropped."""
    return [at for at in times if at <= now < at + RATE_WINDOW]
