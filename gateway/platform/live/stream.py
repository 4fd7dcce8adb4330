"""One browser's event stream and its queue of pending live updates."""

from __future__ import annotations

import asyncio
from collections import OrderedDict
from dataclasses import dataclass, field

from gateway.platform.live.event_ids import id_at
from gateway.platform.live.topics import Note
from gateway.platform.session.caller import Caller
from gateway.platform.session.check import FRESH_SECONDS
from services.chassis import clock

MAX_PENDING = 500
RESYNC = Note("resync", {}, "resync")
"""Makes the browser refetch every live part of its pages."""


@dataclass(eq=False)
class Stream:
    """Pending live updates for one browser; a newer one replaces one with the same key.

    If the browser reads too slowly, the queue is replaced by one `resync` event.
    """

    caller: Caller
    unresolved: OrderedDict[str, int] = field(default_factory=OrderedDict)
    """Latest event sequence by case ID, for document events whose case owner is not yet known."""
    ended: str = ""
    event_id: str = field(default_factory=id_at)
    """The id from which the client would have to resume if it were disconnected now."""
    _check_until: float = 0.0
    _waiting: OrderedDict[str, Note] = field(default_factory=OrderedDict)
    _woken: asyncio.Event = field(default_factory=asyncio.Event)

    @property
    def needs_check(self) -> bool:
        """Whether an update is pending, or the session may have changed or expired."""
        has_updates = bool(self._waiting or self.unresolved)
        return has_updates or clock.monotonic() < self._check_until or not self.caller.idle_seconds

    def recheck(self) -> None:
        """Check the session for the next few seconds, which outlast a cached result."""
        self._check_until = clock.monotonic() + 2 * FRESH_SECONDS
        self._woken.set()

    def push(self, note: Note) -> None:
        """Queue a live update for the browser."""
        self._waiting[note.key] = note
        self._waiting.move_to_end(note.key)
        if len(self._waiting) > MAX_PENDING:
            self._waiting.clear()
            self._waiting[RESYNC.key] = RESYNC
        self._woken.set()

    def resolve_later(self, case_id: str, sequence: int) -> None:
        """Defer a document event until the owner of its case has been looked up."""
        self.unresolved[case_id] = sequence
        if len(self.unresolved) > MAX_PENDING:
            self.unresolved.popitem(last=False)
        self._woken.set()

    def end(self, why: str) -> None:
        """End the stream.

        `why` is `signed_out`, `acting_changed`, `replaced`, `unavailable` or `draining`.
        """
        self.ended = self.ended or why
        self._woken.set()

    def taken(self) -> list[Note]:
        """Remove and return all pending live updates."""
        self._woken.clear()
        notes = list(self._waiting.values())
        self._waiting.clear()
        return notes

    async def wait(self, seconds: float) -> None:
        """Wait until the stream has work or ends, for at most `seconds`."""
        try:
            async with asyncio.timeout(seconds):
                await self._woken.wait()
        except TimeoutError:
            return
