"""A record of accepted form submissions, for browsers that may have missed the response."""

from __future__ import annotations

from collections import OrderedDict

from pydantic import BaseModel

from gateway.platform.broadcast import Broadcast, Peers

MAX_SESSIONS = 10_000


class LastAcceptedForm(BaseModel):
    """The idempotency key to report on a session's next request; empty once it is reported."""

    session_id: str
    key: str


class AcceptedForms:
    """Each session's last accepted form, to be reported again on its next request at any gateway.

    The keys are held in memory only. If one is lost, the browser restores the typed input, and
    resubmitting it is idempotent.
    """

    def __init__(self, peers: Peers) -> None:
        self._unreported: OrderedDict[str, str] = OrderedDict()
        self._changes = Broadcast(peers, LastAcceptedForm, self._store)

    def exchange(self, session_id: str, key: str) -> str:
        """Record the key of the form just accepted, if any, and return the previous one or ""."""
        previous = self._unreported.get(session_id, "")
        if key != previous:
            change = LastAcceptedForm(session_id=session_id, key=key)
            self._store(change)
            self._changes.send(change)
        return previous

    def _store(self, change: LastAcceptedForm) -> None:
        self._unreported.pop(change.session_id, None)
        if change.key:
            self._unreported[change.session_id] = change.key
        if len(self._unreported) > MAX_SESSIONS:
            self._unreported.popitem(last=False)
