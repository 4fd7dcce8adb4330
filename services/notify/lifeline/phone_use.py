"""How often the lifeline itself has called and texted a phone lately.

In memory: a restart forgets it, which costs a few calls and lets no report wait.
"""

from __future__ import annotations

from collections import defaultdict
from datetime import datetime
from threading import Lock

from services.notify.delivery.rules.call_limits import A_MINUTE, free_at, has_own_text


class PhoneUse:
    """Asked before each use, by several threads."""

    def __init__(self) -> None:
        self._calls: defaultdict[str, list[datetime]] = defaultdict(list)
        self._texts: defaultdict[str, list[datetime]] = defaultdict(list)
        self._lock = Lock()

    def may_call(self, phone: str, source_count: int, now: datetime) -> bool:
        """True when the phone may be called about such a report now; then the call is counted."""
        with self._lock:
            calls = self._calls[phone] = _of_last_minute(self._calls[phone], now)
            if free_at(source_count, calls) is not None:
                return False
            calls.append(now)
            return True

    def not_called(self, phone: str, at: datetime) -> None:
        """The provider did not take the call that was counted then."""
        with self._lock:
            self._calls[phone] = [each for each in self._calls[phone] if each != at]

    def may_text(self, phone: str, source_count: int, now: datetime) -> bool:
        """True when such a report is texted in its own words; then the text is counted."""
        with self._lock:
            texts = self._texts[phone] = _of_last_minute(self._texts[phone], now)
            if not has_own_text(source_count, len(texts)):
                return False
            texts.append(now)
            return True


def _of_last_minute(times: list[datetime], now: datetime) -> list[datetime]:
    """Those of the last minute; one from the future (a clock that was set back) counts no more."""
    return [at for at in times if at <= now < at + A_MINUTE]
