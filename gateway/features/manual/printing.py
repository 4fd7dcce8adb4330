"""Renders the manual as a PDF on demand and caches it until its text changes."""

from __future__ import annotations

import asyncio
import base64
import hashlib
from collections import OrderedDict
from collections.abc import Iterable, Iterator

from anyio import to_thread

from gateway.features.manual.manual import Manual, Part
from gateway.platform.page_previews import open_page
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.manual.shipped import shipped_picture
from services.chassis.objects import NoSuchObject, ObjectStore
from services.documents.contract.manual import PrintedChapter, PrintedPart
from services.documents.contract.operations import PrintManual

MAX_CACHED = 12
"""Maximum number of cached PDFs, each a few hundred kilobytes."""
FREEZE = "{{freeze}}"
"""The placeholder for current freeze windows, which is removed from the PDF."""


class Printer:
    """A per-process LRU cache of manual PDFs."""

    def __init__(self, objects: ObjectStore) -> None:
        self._objects = objects
        self._kept: OrderedDict[str, bytes] = OrderedDict()
        self._making = asyncio.Lock()

    async def print(self, caller: Caller, manual: Manual, sender: str, home: str) -> bytes:
        """Return a PDF of the chapter groups relevant to the caller.

        Errors from the documents service propagate.
        """
        parts = [part for part in manual.parts if _concerns(part, caller)]
        requested = PrintManual(
            language=caller.language,
            title=texts().text(f"help.printed.{caller.portal}", caller.language),
            sender=sender,
            home=home,
            parts=[
                PrintedPart(
                    title=part.title,
                    chapters=[
                        PrintedChapter(title=each.title, text=each.text.replace(FREEZE, ""))
                        for each in part.chapters
                    ],
                )
                for part in parts
            ],
        )
        version = hashlib.sha256(requested.model_dump_json().encode()).hexdigest()
        async with self._making:  # concurrent requests wait for one rendering
            if version not in self._kept:
                pictures = await self._pictures(caller, parts)
                made = await caller.call(requested.model_copy(update={"pictures": pictures}))
                self._kept[version] = base64.b64decode(made.pdf)
            self._kept.move_to_end(version)
            if len(self._kept) > MAX_CACHED:
                self._kept.popitem(last=False)
            return self._kept[version]

    async def _pictures(self, caller: Caller, parts: Iterable[Part]) -> dict[str, str]:
        """Return the chapters' pictures as base64 by name, omitting unavailable ones."""
        found = {name: await self._picture(caller, name) for name in _pictures_in(parts)}
        return {name: base64.b64encode(one).decode() for name, one in found.items() if one}

    async def _picture(self, caller: Caller, name: str) -> bytes:
        if shipped := shipped_picture(name):
            return shipped.read_bytes()
        opened = await or_none(open_page(caller, name, 1, "page"))
        if opened is None or not opened.key:
            return b""
        try:
            return await to_thread.run_sync(lambda: b"".join(self._objects.get(opened.key)))
        except NoSuchObject:
            return b""


def _concerns(part: Part, caller: Caller) -> bool:
    """Return whether a chapter group suits the caller's roles. Anonymous callers get all groups."""
    roles = caller.actor.roles
    return not part.roles or not roles or not roles.isdisjoint(part.roles)


def _pictures_in(parts: Iterable[Part]) -> Iterator[str]:
    for part in parts:
        for chapter in part.chapters:
            yield from chapter.pictures
