"""Session validation by the identity service, cached for three seconds per session."""

from __future__ import annotations

import asyncio
import hashlib
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass

from pydantic import BaseModel

from gateway.platform.broadcast import Broadcast
from gateway.platform.rpc import Services
from gateway.settings import Portal
from services.chassis import clock
from services.chassis.messages import Envelope
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.operations.api_keys import CheckApiKey
from services.identity.contract.operations.origin import Caller as Origin
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.types.api_keys import API_KEY_BEGINS
from services.identity.contract.types.login import CheckedSession

FRESH_SECONDS = 3.0
MAX_CACHED = 20_000
CheckRequest = CheckSession | CheckApiKey


@dataclass(frozen=True)
class _CacheEntry:
    checked: CheckedSession
    at: float
    used: bool
    """Whether the check counted as activity, which resets the session's idle timeout."""


class SessionChanged(BaseModel):
    """A session that a request at another gateway has changed or ended."""

    cache_key: str


class SessionCheck:
    """A short-lived cache of session checks, invalidated as soon as a session ends."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._known: OrderedDict[str, _CacheEntry] = OrderedDict()
        self._asking: dict[tuple[str, bool], asyncio.Task[CheckedSession]] = {}
        self._changes = Broadcast(services, SessionChanged, self._evict)
        self.on_change: list[Callable[[str], None]] = []
        """Called with the cache key of a session that any gateway has invalidated."""

    async def check(
        self,
        secret: str,
        portal: Portal,
        trace: str = "",
        *,
        passive: bool = False,
        address: str = "",
    ) -> CheckedSession:
        """Validate a session secret or API key, using a cached result up to three seconds old.

        A `passive` check does not reset the idle timeout, so an event stream cannot prolong a
        session. An API key acts as a permanent session. Raises RemoteRefusal
        (SessionEnded) if the session has ended, or another CallFailed.
        """
        name = cache_key(secret, portal)
        known = self._known.get(name)
        if known and clock.monotonic() - known.at <= FRESH_SECONDS and (passive or known.used):
            return known.checked
        request: CheckRequest
        if secret.startswith(API_KEY_BEGINS):
            used_from = "" if passive else address
            request = CheckApiKey(secret=secret, caller=Origin(address=used_from))
        else:
            request = CheckSession(secret=secret, portal=portal, passive=passive)
        asking = self._asking.get((name, passive))
        if asking is None:
            asking = asyncio.create_task(self._request(name, request, trace, passive=passive))
            self._asking[name, passive] = asking
        return await asyncio.shield(asking)

    def knows(self, secret: str, portal: Portal) -> bool:
        """Return whether the secret was valid at its last check; it may have expired since."""
        return cache_key(secret, portal) in self._known

    def invalidate(self, secret: str, portal: Portal) -> None:
        """Remove a session from every gateway's cache after it has changed or ended."""
        change = SessionChanged(cache_key=cache_key(secret, portal))
        self._evict(change)
        self._changes.send(change)

    def _evict(self, change: SessionChanged) -> None:
        """Remove the cached result, and detach running checks, which may predate the change."""
        self._known.pop(change.cache_key, None)
        for passive in (True, False):
            self._asking.pop((change.cache_key, passive), None)
        for listener in self.on_change:
            listener(change.cache_key)

    def on_event(self, envelope: Envelope) -> None:
        """Evict a session that has ended, and all sessions of a firm that was merged into
        another.
        """
        if envelope.type == SessionEnded.type_name():
            self._drop(lambda checked: checked.session_id == envelope.data.get("session_id"))
        elif envelope.type == FirmMerged.type_name():
            self._drop(lambda checked: checked.actor.firm_id == envelope.data.get("firm_id"))

    def _drop(self, is_outdated: Callable[[CheckedSession], bool]) -> None:
        for name in [name for name, known in self._known.items() if is_outdated(known.checked)]:
            del self._known[name]

    async def _request(
        self, name: str, request: CheckRequest, trace: str, *, passive: bool
    ) -> CheckedSession:
        asked_at = clock.monotonic()
        try:
            checked = await self._services.call(request, trace=trace)
        except BaseException:
            self._known.pop(name, None)
            raise
        finally:
            is_current = self._asking.get((name, passive)) is asyncio.current_task()
            if is_current:
                del self._asking[name, passive]
        if not is_current:
            return checked
        self._known[name] = _CacheEntry(checked, asked_at, used=not passive)
        self._known.move_to_end(name)
        if len(self._known) > MAX_CACHED:
            self._known.popitem(last=False)
        return checked


def cache_key(secret: str, portal: Portal) -> str:
    """Return the cache key of a secret: a hash, so that the secret does not outlive the request."""
    return hashlib.sha256(f"{portal}\0{secret}".encode()).hexdigest()
