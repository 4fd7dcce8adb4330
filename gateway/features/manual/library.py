"""Builds and caches each utility's manual from the built-in and the customised chapters."""

from __future__ import annotations

from gateway.features.manual.manual import Manual, manual_with, shipped_manual
from gateway.features.manual.search import Hit
from gateway.platform.last_known import LastKnown
from gateway.platform.rpc import Services, or_none
from gateway.platform.session import Caller
from gateway.settings import Portal
from services.chassis.i18n import Language
from services.chassis.messages import Envelope
from services.notify.contract.events.manual import ManualChanged
from services.notify.contract.events.public_files import PublicFilesChanged
from services.notify.contract.operations.manual import ListManualChapters, NoteManualQuestion
from services.notify.contract.types.manual import ManualChapters

CACHE_SECONDS = 60.0
LONGEST_WAIT = 1.0
"""Seconds to wait for a search without results to be recorded before giving up."""
MAX_QUESTION_LENGTH = 200
CHANGES = {ManualChanged.type_name(), PublicFilesChanged.type_name()}


class Library:
    """A per-process cache of manuals. Serves the last known version while notify is down."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._own: dict[str, LastKnown[ManualChapters]] = {}
        self._made: dict[tuple[str, Portal, Language], tuple[ManualChapters, Manual]] = {}

    def on_event(self, envelope: Envelope) -> None:
        """Expire a utility's cached chapters when an editor changes them."""
        if envelope.type in CHANGES and envelope.utility in self._own:
            self._own[envelope.utility].expire()

    async def get(self, utility: str, portal: Portal, language: Language) -> Manual:
        """Return a utility's manual, falling back to cached or built-in text if notify is down."""
        if utility not in self._own:
            self._own[utility] = LastKnown(
                lambda: self._services.call(ListManualChapters(utility=utility)),
                CACHE_SECONDS,
                ManualChapters(items=[]),
            )
        own = await self._own[utility].get()
        if not own.items:
            return shipped_manual(portal, language)
        made = self._made.get((utility, portal, language))
        if made is None or made[0] != own:
            made = (own, manual_with(own.items, portal, language))
            self._made[utility, portal, language] = made
        return made[1]

    async def of(self, caller: Caller) -> Manual:
        """Return the manual for the caller's utility, portal and language."""
        return await self.get(caller.utility, caller.portal, caller.language)

    async def ask(self, caller: Caller, question: str) -> list[Hit]:
        """Search the manual, recording a search without results for the editor to review."""
        hits = (await self.of(caller)).search(question)
        if not hits:
            await self.note_unanswered(caller, question)
        return hits

    async def note_unanswered(self, caller: Caller, question: str) -> None:
        """Record an unanswered search anonymously. A slow or failed call is ignored."""
        requested = NoteManualQuestion(
            utility=caller.utility, portal=caller.portal, words=question[:MAX_QUESTION_LENGTH]
        )
        anonymous_call = self._services.call(requested, key=caller.key, trace=caller.trace)
        await or_none(anonymous_call, within=LONGEST_WAIT)
