"""A case's readable documents as one PDF with a table of contents."""

from __future__ import annotations

import ctypes
import io
from collections.abc import Callable, Iterator

import pypdfium2
import pypdfium2.raw as pdfium
import pytest
from pypdf import PdfReader

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import CaseUnknown, TooMuchForOnePdf
from services.documents.contract.operations import BindCaseFiles
from services.documents.previews import merging
from services.documents.previews import sweeps as previews_sweeps
from services.documents.store.files import MERGED_PDF_PREFIX
from tests.storage.documents.entries import sent, shield
from tests.storage.documents.previews.test_pages import arrived
from tests.storage.documents.stories import (
    CASE,
    KARI,
    SIRI,
    STRANGER,
    SYSTEM,
    audit_log,
    consume,
    created,
    journal,
    later,
    run_operation,
    submitted,
)
from tests.support.inputs import jpeg_trench_photo, pdf_fdv_separator
from tests.unit.documents.samples import DWG

BROKEN = b"%PDF-1.4\n" + b"x" * 99 + b"\nstartxref\n9\n%%EOF\n"


@pytest.fixture(autouse=True)
def opened_case(store: ObjectStore) -> None:
    consume(created(), submitted())


def bound(store: ObjectStore, actor: Actor = KARI) -> tuple[bytes, list[str]]:
    """Return the PDF and the text of each page."""
    names = {each.document_id: each.title.upper() for each in journal(actor)}
    file = run_operation(BindCaseFiles(case_id=CASE, names=names), actor)
    content = b"".join(store.get(file.key))
    assert len(content) == file.size
    pages = PdfReader(io.BytesIO(content)).pages
    return content, [" ".join(page.extract_text().split()) for page in pages]


def accessibility_tags(content: bytes) -> list[list[str]]:
    """Return each page's accessibility tags: element types and alternative texts."""

    def said(run_operation: Callable[..., int], element: object) -> str:
        text = ctypes.create_string_buffer(400)
        size = run_operation(element, text, 400)
        return text.raw[:size].decode("utf-16-le").rstrip("\0")

    def walk(element: object) -> Iterator[str]:
        yield said(pdfium.FPDF_StructElement_GetType, element)
        yield said(pdfium.FPDF_StructElement_GetAltText, element)
        for at in range(pdfium.FPDF_StructElement_CountChildren(element)):
            if child := pdfium.FPDF_StructElement_GetChildAtIndex(element, at):
                yield from walk(child)

    learnt = []
    for page in pypdfium2.PdfDocument(content):
        tree = pdfium.FPDF_StructTree_GetForPage(page)
        tops = range(pdfium.FPDF_StructTree_CountChildren(tree))
        found = (walk(pdfium.FPDF_StructTree_GetChildAtIndex(tree, at)) for at in tops)
        learnt.append([each for words in found for each in words if each])
    return learnt


def test_pdf_has_a_table_of_contents_followed_by_every_page(store: ObjectStore) -> None:
    plan, photo, _drawing, _broken = (
        arrived(store, content, name)
        for name, content in {
            "fdv.pdf": pdf_fdv_separator(),
            "grøft.jpg": jpeg_trench_photo(),
            "tegning.dwg": DWG,
            "ødelagt.pdf": BROKEN,
        }.items()
    )
    hidden = sent(store, "nabo.pdf")
    shield(hidden)
    content, pages = bound(store)
    contents, first, *_, last = pages
    assert len(pages) == 1 + 2 + 1
    assert "oljeutskiller" in first
    assert last == "", "a photo"
    kinds = accessibility_tags(content)
    assert {"H1", "Table"} <= {*kinds[0]} & {*kinds[1]}, "a list, and the paper's own headings"
    assert kinds[-1] == ["Figure", "GRØFT"]
    for output in ("FDV", "GRØFT", "TEGNING", "ØDELAGT"):
        assert output in contents
    assert "NABO" not in contents
    assert contents.count("egen fil") == 2
    assert b"GPS" not in content
    assert b"Exif" not in content
    read = [entry.facts["document_id"] for entry in audit_log("document_read")]
    assert {plan, photo} <= {*read}
    assert hidden not in read
    assert "NABO" in bound(store, SIRI)[1][0]
    with pytest.raises(CaseUnknown):
        bound(store, STRANGER)


def test_oversized_pdf_is_refused_and_leaves_nothing_stored(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    arrived(store, pdf_fdv_separator())
    for limit, most in (("MAX_PARTS", 0), ("MAX_BYTES", 100)):
        with monkeypatch.context() as narrow:
            narrow.setattr(merging, limit, most)
            with pytest.raises(TooMuchForOnePdf):
                bound(store)
    bound(store)
    for moment, cleared in ((later(minutes=50), 0), (later(minutes=70), 1)):
        monkeypatch.setattr("services.chassis.clock.now", lambda at=moment: at)
        with begin(SYSTEM) as work:
            assert previews_sweeps.clear_bound(work) == cleared
    assert list(store.walk(MERGED_PDF_PREFIX)) == []
