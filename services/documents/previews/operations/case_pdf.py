"""Merging of a case's documents into one PDF, for printing or external archiving."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any, BinaryIO

from services.chassis.db.work import Work
from services.chassis.i18n import show_date
from services.chassis.ids import new_id
from services.chassis.messages import Busy
from services.chassis.offload import outside
from services.documents.catalogue import legal_bases
from services.documents.contract.errors import TooMuchForOnePdf
from services.documents.contract.operations import BindCaseFiles
from services.documents.contract.types import BoundFiles, OmittedDocument
from services.documents.inspection.binding import Part
from services.documents.inspection.concurrency import parsing_slot
from services.documents.inspection.isolation import InspectionFailed, copy_isolated, read_isolated
from services.documents.inspection.whole import cut_to_content
from services.documents.journal.locked_document import record_read
from services.documents.letters.issuing import typeset_receipt
from services.documents.letters.letter import catalogue
from services.documents.letters.typesetting import CONTENTS, typeset
from services.documents.model import CaseAccess, Document
from services.documents.previews.page_pictures import can_be_shown, draw_page, source_of
from services.documents.store import cases, pages
from services.documents.store.bundles import Bundle, select_bundle
from services.documents.store.files import MERGED_PDF_PREFIX, objects, staging_file

MAX_BYTES = 100 * 1024 * 1024
MAX_PARTS = 300
MAX_NAME_LENGTH = 100
"""The maximum length of a document name used as alternative text for screen readers."""
CHUNK = 256 * 1024


@dataclass(frozen=True)
class Entry:
    """A document in the table of contents.

    `parts` holds the byte ranges of its PDF or page images, and is empty if it cannot be rendered.
    """

    row: Document
    parts: Sequence[Part]
    mark: str
    """The shielding notice; empty if the document is not shielded."""


def bind_case_files(request: BindCaseFiles, work: Work) -> BoundFiles:
    """Build one PDF: a table of contents, then every page of the documents the caller may read.

    A document that has no pages or is too large is listed as a separate file. A shielded one is
    marked in the table and on each page, or left out and listed with its legal basis.

    Raises CaseUnknown, Busy, TooMuchForOnePdf.
    """
    case = cases.find(work.session, work.actor, request.case_id, or_previous=True)
    bundle = select_bundle(work, request)
    try:
        with parsing_slot(), staging_file() as file, staging_file() as bound:
            entries = list(_entries(work, bundle, file, request.names))
            counts = _count(file, [part for entry in entries for part in entry.parts])
            sheet = _contents(work, case, entries, counts, request.names)
            sheet["rows"] += [_omitted_row(work, each) for each in bundle.omitted]
            contents = outside(typeset, sheet)
            first = Part("pdf", file.seek(0, os.SEEK_END), file.write(contents))
            size = _bind(file, [first, *(part for part, count in counts.items() if count)], bound)
            key = f"{MERGED_PDF_PREFIX}/{new_id()}"
            objects().put(key, iter(lambda: bound.read(CHUNK), b""), size)
    except InspectionFailed:
        raise Busy(retry_after=3) from None
    return BoundFiles(key=key, size=size)


def _entries(
    work: Work, bundle: Bundle, file: BinaryIO, names: Mapping[str, str]
) -> Iterator[Entry]:
    texts = catalogue().bound(work.actor.language)
    for row in bundle.documents:
        mark = ""
        if shielding := bundle.shieldings.get(row.id):
            mark = texts("contents.shielded", basis=legal_bases.reference(shielding.basis))
        parts = _gather(work, row, file, names.get(row.id, row.title)[:MAX_NAME_LENGTH])
        yield Entry(row, [replace(part, mark=mark) for part in parts], mark)


def _gather(work: Work, row: Document, file: BinaryIO, name: str) -> list[Part]:
    """Append the document to the file: PDF and Office files as PDF, others as page images."""
    if row.sha256 is None:
        typeset_receipt(work, row)
    start = file.seek(0, os.SEEK_END)
    if not can_be_shown(row) or start + row.size > MAX_BYTES:
        return []
    source = source_of(work, row)
    if not source.key:
        return []
    record_read(work, row)
    if source.format != "pdf":
        return list(_pictures(work, row, file, name))
    size = sum(file.write(chunk) for chunk in objects().get(source.key))
    return [Part("pdf", start, size, name)]


def _pictures(work: Work, row: Document, file: BinaryIO, name: str) -> Iterator[Part]:
    """Append each page of a photo or scan as a preview image, which has no GPS metadata."""
    number = 1
    while number <= (row.pages or 1):
        if pages.find(work.session, row.sha256 or "", number, "page") is None or row.pages is None:
            draw_page(work, row, number, "page")
            work.session.refresh(row)
        found = pages.find(work.session, row.sha256 or "", number, "page")
        if found and found.key:
            content = b"".join(objects().get(found.key))
            yield Part("webp", file.seek(0, os.SEEK_END), file.write(content), name)
        number += 1


def _count(file: BinaryIO, parts: list[Part]) -> Mapping[Part, int]:
    """Return the page count of each input PDF or image, 0 if unreadable.

    Raises TooMuchForOnePdf.
    """
    if len(parts) > MAX_PARTS:
        raise TooMuchForOnePdf
    file.flush()
    content = read_isolated({"parts": [asdict(part) for part in parts], "only_count": True}, file)
    try:
        return dict(zip(parts, json.loads(content), strict=True))
    except ValueError:  # the sandboxed process crashed
        raise TooMuchForOnePdf from None


def _bind(file: BinaryIO, parts: list[Part], bound: BinaryIO) -> int:
    """Merge the input PDFs and images into one PDF and return its size in bytes.

    Raises TooMuchForOnePdf if the output is truncated.
    """
    file.flush()
    copy_isolated({"parts": [asdict(part) for part in parts]}, file, bound, 2 * MAX_BYTES)
    size = cut_to_content(bound)
    if not size:
        raise TooMuchForOnePdf
    return size


def _contents(
    work: Work,
    case: CaseAccess,
    entries: Sequence[Entry],
    counts: Mapping[Part, int],
    names: Mapping[str, str],
) -> dict[str, Any]:
    """Build the table of contents' layout input: each document's number, name, date and page
    count.
    """
    texts = catalogue().bound(work.actor.language)
    return {
        "layout": CONTENTS,
        "timestamp": int(work.now.timestamp()),
        "language": texts.language,
        "title": texts("contents.title", number=case.number or ""),
        "columns": [
            texts("contents.number"),
            texts("contents.name"),
            texts("contents.date"),
            texts("contents.page"),
        ],
        "rows": [
            {
                "number": str(entry.row.journal_number or ""),
                "name": names.get(entry.row.id, entry.row.title),
                "date": show_date(entry.row.dated_on, texts.language, "short"),
                "pages": sum(counts[part] for part in entry.parts),
                "mark": entry.mark,
                "without_pages": texts("contents.apart"),
            }
            for entry in entries
        ],
    }


def _omitted_row(work: Work, document: OmittedDocument) -> dict[str, Any]:
    texts = catalogue().bound(work.actor.language)
    return {
        "number": str(document.journal_number or ""),
        "name": document.public_title or texts("contents.untitled"),
        "date": show_date(document.dated_on, texts.language, "short"),
        "pages": 0,
        "mark": texts("contents.shielded", basis=document.legal_basis),
        "without_pages": texts("contents.omitted"),
    }
