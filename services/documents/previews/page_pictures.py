"""Rendering and caching of page previews, on request or when the machine is idle."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import accumulate, pairwise
from typing import BinaryIO, NamedTuple

from pydantic import Field, ValidationError

from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Message
from services.chassis.objects import content_key
from services.documents.catalogue import kinds
from services.documents.contract.pages import MOST_PAGES, PageSize
from services.documents.inspection import as_pdf
from services.documents.inspection.isolation import copy_isolated, read_isolated
from services.documents.inspection.whole import cut_to_content
from services.documents.model import Document, PagePicture
from services.documents.store import documents, pages
from services.documents.store.files import lock_content, objects, staging_file

log = logger(__name__)
MAX_PROBLEM_LENGTH = 40
CHUNK = 256 * 1024
RENDERED_TOGETHER: dict[PageSize, tuple[PageSize, ...]] = {
    "small": ("small", "page"),
    "page": ("small", "page"),
    "large": ("large",),
    "text": ("text",),
}
"""For each requested preview size, the sizes that are rendered in the same pass.

A thumbnail is usually opened at reading size next; zoom and text are rarely needed.
"""


class Source(NamedTuple):
    """The stored file from which previews are rendered."""

    key: str
    """The object store key, or empty if conversion to PDF failed."""
    format: str


class RenderHeader(Message):
    """The header of the renderer's reply.

    Untrusted, as the file may have compromised the renderer.
    """

    pages: int = Field(ge=1)
    width: int = Field(ge=1, lt=2**31)
    height: int = Field(ge=1, lt=2**31)
    lengths: list[int]
    """The length of each image in bytes."""
    is_blank: bool


def can_be_shown(row: Document) -> bool:
    """Return whether the document's format has pages and this machine can render them."""
    format = kinds.format_of(row.filename) or ""
    return kinds.has_pages(format) and (
        not kinds.is_converted(format) or as_pdf.can_convert(format)
    )


def source_of(work: Work, row: Document) -> Source:
    """Return the file to render: the original, or the cached PDF of an Office or DXF file.

    The PDF is created on first use. Raises InspectionFailed if the conversion times out.
    """
    sha256, format = row.sha256 or "", kinds.format_of(row.filename) or ""
    if not kinds.is_converted(format):
        return Source(content_key(sha256), format)
    made = pages.find(work.session, sha256, *pages.PDF)
    return Source(made.key if made else _make_pdf(work, sha256, format), "pdf")


def _make_pdf(work: Work, sha256: str, format: str) -> str:
    with local_copy(content_key(sha256)) as file, staging_file() as pdf:
        copy_isolated({"pdf_of": format}, file, pdf, as_pdf.MAX_BYTES)
        size = cut_to_content(pdf)
        lock_content(work.session, sha256)
        if not documents.is_content_used(work.session, sha256):
            return ""
        key = pages.page_key(sha256, *pages.PDF) if size else ""
        if key:
            objects().put(key, iter(lambda: pdf.read(CHUNK), b""), size)
        page, whole = pages.PDF
        pages.save(work.session, sha256=sha256, page=page, size=whole, key=key, width=0, height=0)
        return key


@contextmanager
def local_copy(key: str) -> Iterator[BinaryIO]:
    """Yield a temporary file with an object's content."""
    with staging_file() as file:
        for chunk in objects().get(key):
            file.write(chunk)
        file.flush()
        yield file


def draw_page(work: Work, row: Document, page: int, size: PageSize) -> None:
    """Render a page and cache the image in the object store.

    Failures are cached too: a large image falls back to a smaller one, and a file whose first page
    fails becomes download-only. Nothing is cached if LibreOffice is needed but missing, or on a
    timeout, which raises InspectionFailed.
    """
    if not can_be_shown(row):
        return
    sha256 = row.sha256 or ""
    if size == "large" and pages.find(work.session, sha256, page, "page") is None:
        draw_page(work, row, page, "page")
    drawn, pictures = _draw(work, row, page, size)
    lock_content(work.session, sha256)
    if not documents.is_content_used(work.session, sha256):
        return  # the file and its previews were erased meanwhile
    if drawn is None:
        _record_failure(work, sha256, page, size)
        return
    for each, picture in zip(RENDERED_TOGETHER[size], pictures, strict=True):
        key = pages.page_key(sha256, page, each)
        objects().put(key, [picture], len(picture))
        facts = {"key": key, "width": drawn.width, "height": drawn.height}
        pages.save(
            work.session, sha256=sha256, page=page, size=each, is_blank=drawn.is_blank, **facts
        )
    pages.set_page_count(work.session, sha256, min(drawn.pages, MOST_PAGES))


def _draw(
    work: Work, row: Document, page: int, size: PageSize
) -> tuple[RenderHeader | None, list[bytes]]:
    """Render a page in the sandbox. Return `(None, [])` on failure."""
    source = source_of(work, row)
    if not source.key:
        return None, []
    about = {"format": source.format, "page": page, "sizes": RENDERED_TOGETHER[size]}
    with local_copy(source.key) as file:
        content, _, painted = read_isolated(about, file).partition(b"\n")
    try:
        drawn = RenderHeader.model_validate_json(content)
    except ValidationError:
        problem = content.decode("ascii", "replace")[:MAX_PROBLEM_LENGTH]
        log.info("page_not_drawn", document_id=row.id, page=page, problem=problem)
        return None, []
    ends = list(accumulate(drawn.lengths, initial=0))
    if (ends[-1], len(drawn.lengths)) != (len(painted), len(RENDERED_TOGETHER[size])):
        return None, []  # the reply was truncated
    return drawn, [painted[start:end] for start, end in pairwise(ends)]


def _record_failure(work: Work, sha256: str, page: int, size: PageSize) -> None:
    smaller = pages.find(work.session, sha256, page, "page") if size == "large" else None
    instead = smaller or PagePicture(key="", width=0, height=0)
    facts = {"key": instead.key, "width": instead.width, "height": instead.height}
    for each in RENDERED_TOGETHER[size]:
        pages.save(work.session, sha256=sha256, page=page, size=each, is_blank=False, **facts)
    if page == 1 and size in ("small", "page"):
        pages.set_page_count(work.session, sha256, 0)
