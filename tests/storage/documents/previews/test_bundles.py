"""Documents hidden from firms are marked, or omitted and listed, in a case's ZIP and PDF."""

from __future__ import annotations

import io
from typing import Any

import pytest
from pypdf import PdfReader

from services.chassis.objects import ObjectStore
from services.documents.contract.operations import BindCaseFiles, OpenCaseFiles
from tests.storage.documents.entries import SECRET, redacted, sent, shield
from tests.storage.documents.previews.test_pages import arrived
from tests.storage.documents.stories import (
    CASE,
    KARI,
    SIRI,
    audit_log,
    consume,
    created,
    received,
    run_operation,
    submitted,
)
from tests.support.inputs import jpeg_trench_photo, pdf_fdv_separator

BASIS = "fvl. § 19 andre ledd b"


@pytest.fixture(autouse=True)
def opened_case(store: ObjectStore) -> None:
    consume(created(), submitted(), received())


def pages_of(store: ObjectStore, **options: Any) -> list[str]:
    """Return the text of each page of the staff's PDF."""
    file = run_operation(BindCaseFiles(case_id=CASE, **options), SIRI)
    pages = PdfReader(io.BytesIO(b"".join(store.get(file.key)))).pages
    return [" ".join(page.extract_text().split()) for page in pages]


@pytest.mark.parametrize("for_appeal", [False, True])
def test_the_pdf_marks_the_contents_entry_and_every_page(
    store: ObjectStore, *, for_appeal: bool
) -> None:
    arrived(store, jpeg_trench_photo(), "åpen.jpg")
    shield(arrived(store, pdf_fdv_separator(), "fdv.pdf"))
    shield(arrived(store, jpeg_trench_photo(), "nabo.jpg"))
    contents, *pages = pages_of(store, for_appeal=for_appeal)
    assert contents.count(f"SKJERMET: {BASIS}") == 2
    assert [f"SKJERMET: {BASIS}" in page for page in pages[-4:]] == [False, True, True, True]
    assert "oljeutskiller" in pages[-3]


def test_pdf_without_shielded_documents_lists_the_legal_basis_and_no_title(
    store: ObjectStore,
) -> None:
    hidden = arrived(store, pdf_fdv_separator(), f"{SECRET}.pdf")
    shield(hidden)
    pages = pages_of(store, without_shielded=True, names={hidden: SECRET})
    assert BASIS in pages[0]
    assert "utelatt" in pages[0]
    assert not [page for page in pages if SECRET in page or "oljeutskiller" in page]
    assert hidden not in [entry.facts["document_id"] for entry in audit_log("document_read")]


def test_files_carry_their_shielding(store: ObjectStore) -> None:
    public, hidden = sent(store, "plan.pdf"), sent(store)
    shield(hidden)
    files = run_operation(OpenCaseFiles(case_id=CASE), SIRI).items
    shielded = {each.document.document_id: bool(each.document.shielding) for each in files}
    assert (shielded[public], shielded[hidden]) == (False, True)


def test_only_the_newest_redacted_edition_replaces_what_is_left_out(store: ObjectStore) -> None:
    hidden = sent(store)
    shield(hidden)
    first, newest = redacted(store, hidden), redacted(store, hidden, "Plan uten navn og nummer")
    bundle = run_operation(OpenCaseFiles(case_id=CASE, without_shielded=True), SIRI)
    assert {each.document.document_id for each in bundle.items} & {hidden, first, newest} == {
        newest
    }
    assert [each.legal_basis.startswith(BASIS) for each in bundle.omitted] == [True, True]
    assert SECRET not in bundle.model_dump_json()
    assert run_operation(OpenCaseFiles(case_id=CASE, without_shielded=True), KARI).omitted == []
