"""A record of accepted form submissions, for browsers that may have missed the response."""

from __future__ import annotations

from collections import OrderedDict

MAX_SESSIONS = 10_000


class AcceptedForms:
    """Keys of accepted forms, by session, to be reported again on the session's next request.

    They are held in memory only. After a restart the browser restores the typed input, and
    resubmitting it is idempotent.
    """

    def __init__(self) -> None:
        self._unreported: OrderedDict[str, list[str]] = OrderedDict()

    def remember(self, session_id: str, key: str) -> None:
        """Record an accepted form's idempotency key, in case the browser misses the response."""
        self._unreported.setdefault(session_id, []).append(key)
        self._unreported.move_to_end(session_id)
        if len(self._unreported) > MAX_SESSIONS:
            self._unreported.popitem(last=False)

    def take(self, session_id: str) -> list[str]:
        """Remove and return the session's recorded form keys."""
        return self._unreported.pop(session_id, [])
