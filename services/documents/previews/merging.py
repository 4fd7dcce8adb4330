"""Merging of documents into one PDF."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any, BinaryIO

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.offload import outside
from services.documents.contract.errors import TooMuchForOnePdf
from services.documents.contract.types import BoundFiles
from services.documents.inspection.binding import Part
from services.documents.inspection.isolation import copy_isolated, read_isolated
from services.documents.inspection.whole import cut_to_content
from services.documents.journal.locked_document import record_read
from services.documents.letters.issuing import typeset_receipt
from services.documents.letters.typesetting import typeset
from services.documents.model import Document
from services.documents.previews.page_pictures import can_be_shown, draw_page, source_of
from services.documents.store import pages
from services.documents.store.files import MERGED_PDF_PREFIX, objects, staging_file

MAX_BYTES = 100 * 1024 * 1024
MAX_PARTS = 300
CHUNK = 256 * 1024


def gather(work: Work, row: Document, file: BinaryIO, name: str) -> list[Part]:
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


def count_pages(file: BinaryIO, parts: list[Part]) -> Mapping[Part, int]:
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


def bind(file: BinaryIO, parts: list[Part]) -> BoundFiles:
    """Merge the input PDFs and images into one stored PDF.

    Raises TooMuchForOnePdf if the output is truncated.
    """
    file.flush()
    with staging_file() as bound:
        copy_isolated({"parts": [asdict(part) for part in parts]}, file, bound, 2 * MAX_BYTES)
        size = cut_to_content(bound)
        if not size:
            raise TooMuchForOnePdf
        key = f"{MERGED_PDF_PREFIX}/{new_id()}"
        objects().put(key, iter(lambda: bound.read(CHUNK), b""), size)
    return BoundFiles(key=key, size=size)


def append_sheet(file: BinaryIO, sheet: dict[str, Any]) -> Part:
    """Render a layout's input and append the PDF to the file."""
    pdf = outside(typeset, sheet)
    return Part("pdf", file.seek(0, os.SEEK_END), file.write(pdf))
