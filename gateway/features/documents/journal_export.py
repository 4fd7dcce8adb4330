"""CSV export of the document journals of a utility's cases."""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping, Sequence

from gateway.platform.formats.spreadsheet import BOM, lines, local
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.document_names import name_of
from services.chassis.i18n import last_day
from services.documents.contract.journals import JournalEntry
from services.documents.contract.operations import ListLegalBases

COLUMNS = (
    *("case", "number", "type", "title", "file", "dated", "entered"),
    *("by", "shielded", "until", "followed_up"),
    *("running_number", "correspondent", "case_title"),
)


async def stream_journal_csv(
    caller: Caller, pages: AsyncIterator[Sequence[JournalEntry]]
) -> AsyncIterator[bytes]:
    """Yield the CSV header and rows, fetching each page only when the client has read the last."""
    say = texts().bound(caller.language)
    yield (BOM + lines([[say(f"journals.column.{column}") for column in COLUMNS]])).encode()
    bases = await caller.call(ListLegalBases())
    cited = {basis.code: basis.reference for basis in bases.items}
    async for entries in pages:
        yield lines(_cells(each, caller, cited) for each in entries).encode()


def _cells(entry: JournalEntry, caller: Caller, cited: Mapping[str, str]) -> list[str]:
    document = entry.document
    held = document.shielding
    until = last_day(held.ends_at).isoformat() if held and held.ends_at else ""
    return [
        entry.case_number,
        str(document.journal_number or ""),
        texts().text(f"journal.type.{document.journal_type}", caller.language),
        name_of(document, caller.language),
        document.filename,
        document.dated_on.isoformat(),
        local(document.sent_at),
        document.uploaded_by,
        cited.get(held.basis, held.basis) if held else "",
        until,
        local(document.followed_up_at),
        f"{document.journal_sequence}/{document.journal_year}" if document.journal_sequence else "",
        document.correspondent,
        entry.case_title,
    ]
