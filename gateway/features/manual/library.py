"""Builds and caches each utility's manual from the built-in and the customised chapters."""

from __future__ import annotations

from fastapi import Request

from gateway.features.manual.manual import Manual, manual_with, shipped_manual
from gateway.features.manual.search import Hit
from gateway.platform.last_known import LastKnown
from gateway.platform.manifests import manifests
from gateway.platform.rpc import Services, or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from gateway.ui.manual.shipped import conditional_case_types
from gateway.ui.page import features_off
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.chassis.messages import Envelope
from services.notify.contract.events.manual import ManualChanged
from services.notify.contract.events.public_files import PublicFilesChanged
from services.notify.contract.operations.manual import ListManualChapters, NoteManualQuestion
from services.notify.contract.types.manual import ManualChapters

CACHE_SECONDS = 60.0
LONGEST_WAIT = 1.0
"""Seconds to wait for a call that the manual can do without."""
MAX_QUESTION_LENGTH = 200
CHANGES = {ManualChanged.type_name(), PublicFilesChanged.type_name()}


class Library:
    """A per-process cache of manuals. Serves the last known version while notify is down."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._own: dict[str, LastKnown[ManualChapters]] = {}
        self._made: dict[tuple[object, ...], tuple[ManualChapters, Manual]] = {}

    def on_event(self, envelope: Envelope) -> None:
        """Expire a utility's cached chapters when an editor changes them."""
        if envelope.type in CHANGES and envelope.utility in self._own:
            self._own[envelope.utility].expire()

    async def of(self, caller: Caller, off: frozenset[str]) -> Manual:
        """Return the caller's manual, without the features in `off`.

        It falls back to cached or built-in text if notify is down.
        """
        utility, portal, language = caller.utility, caller.portal, caller.language
        if utility not in self._own:
            self._own[utility] = LastKnown(
                lambda: self._services.call(ListManualChapters(utility=utility)),
                CACHE_SECONDS,
                ManualChapters(items=[]),
            )
        own = await self._own[utility].get()
        if not own.items:
            return shipped_manual(portal, language, off)
        made = self._made.get((utility, portal, language, off))
        if made is None or made[0] != own:
            made = (own, manual_with(own.items, portal, language, off))
            self._made[utility, portal, language, off] = made
        return made[1]

    async def ask(self, caller: Caller, manual: Manual, question: str) -> list[Hit]:
        """Search the manual, recording a search without results for the editor to review."""
        hits = manual.search(question)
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


async def manual_of(request: Request, caller: Caller, slug: str = "") -> Manual:
    """Return the manual for the utility's modules and case types.

    A caller that reads only the chapter `slug` saves a call if that depends on no case type.
    """
    off, conditional = features_off(request, caller), conditional_case_types()
    if (not slug or conditional.get(slug)) and caller.portal == "contractor":
        offered = caller.call(ListCaseTypes(utility=caller.utility))
        if catalogue := await or_none(offered, within=LONGEST_WAIT):
            named = {each.manual.removeprefix("/hjelp/") for each in catalogue.items}
            entries = (entry for each in manifests() for entry in each.chapters)
            off |= {each.slug for each in entries if each.is_for_case_types} - named
            codes = {code for each in conditional.values() for code in each}
            off |= codes - {each.code for each in catalogue.items}
    return await gateway_of(request).part(Library).of(caller, off)
