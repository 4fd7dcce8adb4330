"""A shielded document in the journal's export and on its own page."""

from __future__ import annotations

import pytest

from services.documents.contract.archive import CaseArchive
from services.documents.contract.journals import JournalPage
from services.documents.contract.operations import (
    GetDocument,
    ListDocuments,
    ListJournal,
    ListLegalBases,
)
from services.documents.contract.operations.archive import GetCaseArchive
from services.documents.contract.types import DocumentList, LegalBases
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.features.documents.test_case_archive import shielded
from tests.unit.gateway.ui.test_document_names import document

pytestmark = pytest.mark.anyio


@pytest.fixture(autouse=True)
def _bases(bus):
    bus.answer(ListLegalBases, LegalBases(items=[]))


async def test_a_permanent_shielding_is_exported_without_an_end(as_staff, bus):
    bus.answer(ListJournal, JournalPage(items=[{"case_number": "2026/1", "document": shielded(1)}]))
    assert ";PERSONLIGE_FORHOLD;;" in (await as_staff.get("/api/v1/operator/journal.csv")).text


async def test_a_replaced_redaction_is_not_listed(as_staff, bus):
    old = document(2, "gammel.pdf", "ANNET", b"", redacts="document-1", replaced_by="document-3")
    new = document(3, "ny.pdf", "ANNET", b"", redacts="document-1")
    show_case(bus)
    bus.answer(GetDocument, shielded(1))
    bus.answer(ListDocuments, DocumentList(items=[old, new]))
    bus.answer(GetCaseArchive, CaseArchive(archive_number="", items=[]))
    page = (await as_staff.get("/saker/case-1/dokumenter/document-1")).text
    assert ("document-2" in page, "document-3" in page) == (False, True)
