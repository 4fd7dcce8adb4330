"""Forms that were taken in, for browsers that may not have heard it."""

from __future__ import annotations

from collections import OrderedDict

MOST_SESSIONS = 10_000


class TakenForms:
    """What is still to be told to each session. It is lost with the gateway: then a browser shows
    again what was typed, and sending it once more is the same request.
    """

    def __init__(self) -> None:
        self._untold: OrderedDict[str, list[str]] = OrderedDict()

    def remember(self, session_id: str, key: str) -> None:
        """The answer is on its way; whether it arrives, the next request shows."""
        self._untold.setdefault(session_id, []).append(key)
        self._untold.move_to_end(session_id)
        if len(self._untold) > MOST_SESSIONS:
            self._untold.popitem(last=False)

    def take(self, session_id: str) -> list[str]:
        """Those of the session, once."""
        return self._untold.pop(session_id, [])
