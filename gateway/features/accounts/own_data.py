"""Exports a person's data from every service as one JSON file.

The identity service returns its data in one reply. The other services' data is streamed page by
page, so memory use does not grow with the size of the export.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from typing import Literal, get_args

from fastapi.responses import StreamingResponse

from gateway.platform.problem import problem_of
from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller
from services.cases.contract.operations.privacy import ExportMine as OfCases
from services.chassis.messages import Message
from services.chassis.messages.own_data import ExportMineRequest, OwnEntries, OwnEntry
from services.documents.contract.operations import ExportMine as OfDocuments
from services.identity.contract.operations.privacy import ExportMe
from services.identity.contract.types.privacy import PersonExport
from services.notify.contract.operations.housekeeping import ExportMine as OfNotify

Part = Literal["cases", "documents", "notify"]
PARTS: tuple[Part, ...] = get_args(Part)
_EXPORT_REQUESTS: dict[Part, type[ExportMineRequest]] = {
    "cases": OfCases,
    "documents": OfDocuments,
    "notify": OfNotify,
}
MAX_PAGES = 500
"""Page limit per service in one export file. The file gives a cursor for the remainder."""
RETRY_PATH = "/api/v1/me/export/{part}"


class MissingPart(Message):
    """A service whose data is absent or incomplete in the export, with the URL to retry."""

    part: Part
    why: str
    again: str
    cursor: str
    """The position to resume from. Empty if the file has none of this service's data."""


class WholeExport(PersonExport):
    """A personal data export: each service's data, and a list of the services that are missing."""

    utility: str
    portal: str
    """The portal that the export covers; services store activity per utility and portal."""
    parts: dict[Part, list[OwnEntry]]
    missing: list[MissingPart]


@dataclass
class ExportStream:
    """An export in progress, holding the identity data and each service's first page."""

    caller: Caller
    known: PersonExport
    firsts: dict[Part, OwnEntries]
    missing: list[MissingPart] = field(default_factory=list)

    async def file(self) -> AsyncIterator[str]:
        """Yield the export file in chunks that form one JSON object shaped like `WholeExport`."""
        fields = self.known.model_dump(mode="json")
        fields |= {"utility": self.caller.utility, "portal": self.caller.portal}
        yield json.dumps(fields, ensure_ascii=False, indent=1)[:-2] + ',\n "parts": {'
        for number, (part, first) in enumerate(self.firsts.items()):
            yield f"{',' if number else ''}\n  {json.dumps(part)}: ["
            before = ""
            async for entries in self._pages(part, first):
                for entry in entries.items:
                    yield f"{before}\n   {entry.model_dump_json()}"
                    before = ","
            yield "]"
        missing = [each.model_dump(mode="json") for each in self.missing]
        yield f'\n }},\n "missing": {json.dumps(missing, ensure_ascii=False, indent=1)}\n}}\n'

    async def _pages(self, part: Part, first: OwnEntries) -> AsyncIterator[OwnEntries]:
        yield first
        cursor = first.next
        for number in range(1, MAX_PAGES):
            if cursor is None:
                return
            try:
                page = await self._after(part, cursor, number)
            except CallFailed as failure:
                self.missing.append(_missing(self.caller, part, failure, cursor))
                return
            yield page
            cursor = page.next
        if cursor is not None:
            self.missing.append(_missing(self.caller, part, None, cursor))

    async def _after(self, part: Part, cursor: str, number: int) -> OwnEntries:
        return await self.caller.call(
            _EXPORT_REQUESTS[part](cursor=cursor), step=f"{part}.{number}"
        )


async def start_export(caller: Caller) -> ExportStream:
    """Fetch every service's first page concurrently, marking unavailable services as missing."""
    known, answers = await asyncio.gather(
        caller.call(ExportMe()), asyncio.gather(*(_first(caller, part) for part in PARTS))
    )
    gathering = ExportStream(caller, known, {})
    for part, answer in zip(PARTS, answers, strict=True):
        if isinstance(answer, MissingPart):
            gathering.missing.append(answer)
        else:
            gathering.firsts[part] = answer
    return gathering


def as_file(gathering: ExportStream) -> StreamingResponse:
    """Stream the export as a download. The file name shows if it is known to be incomplete."""
    name = "mine-data-ufullstendig.json" if gathering.missing else "mine-data.json"
    headers = {
        "Content-Disposition": f'attachment; filename="{name}"',
        "Cache-Control": "no-store",
    }
    return StreamingResponse(gathering.file(), headers=headers, media_type="application/json")


async def page_of(caller: Caller, part: Part, cursor: str, limit: int) -> OwnEntries:
    """Return one page of the caller's personal data from one service."""
    return await caller.call(_EXPORT_REQUESTS[part](cursor=cursor, limit=limit))


async def _first(caller: Caller, part: Part) -> OwnEntries | MissingPart:
    try:
        return await caller.call(_EXPORT_REQUESTS[part](), step=part)
    except CallFailed as failure:
        return _missing(caller, part, failure, "")


def _missing(caller: Caller, part: Part, failure: CallFailed | None, cursor: str) -> MissingPart:
    why = problem_of(failure, caller.language, caller.trace).title if failure else ""
    return MissingPart(part=part, why=why, again=RETRY_PATH.format(part=part), cursor=cursor)
