"""Document names in lists and in a case's ZIP archive."""

from __future__ import annotations

import io
import re
from datetime import date
from typing import Any
from zipfile import ZipFile

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.ui.document_names import name_of
from services.cases.contract.types.case import TimelineEntry
from services.chassis import clock
from services.chassis.objects import ObjectStore, content_key
from services.documents.contract.operations import BindCaseFiles, ListDocuments, OpenCaseFiles
from services.documents.contract.types import (
    BoundFiles,
    CaseFile,
    CaseFiles,
    DocumentList,
    DocumentView,
)
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import KARI, by_cookie, by_token

pytestmark = pytest.mark.anyio


def document(number: int, filename: str, kind: str, content: bytes, **more: Any) -> DocumentView:
    """Build an accepted document."""
    facts = {"direction": "incoming", "journal_type": "I", "title": filename, **more}
    return DocumentView(
        document_id=f"document-{number}",
        case_id="case-1",
        filename=filename,
        kind=kind,
        state="accepted",
        size=len(content),
        sha256=f"{number:064d}",
        dated_on=date(2026, 12, 23),
        journal_number=number,
        uploaded_by="Kari",
        created_at=clock.now(),
        **facts,
    )


async def test_combined_pdf_is_deleted_after_download(
    client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    store: ObjectStore = app.state.gateway.objects
    bus.open_session("kari", KARI)
    show_case(bus)
    bus.answer(ListDocuments, DocumentList(items=[document(1, "B.pdf", "SITUASJONSPLAN", b"")]))
    store.put("bound/one", [b"%PDF"], 4)
    bus.answer(BindCaseFiles, BoundFiles(key="bound/one", size=4))
    answer = await client.get("/api/v1/cases/case-1/documents.pdf", headers=by_token("kari"))
    assert (answer.content, answer.headers["content-type"]) == (b"%PDF", "application/pdf")
    assert bus.of(BindCaseFiles)[0].request.names == {"document-1": "Situasjonsplan"}
    assert store.head("bound/one") is None


async def test_archive_contains_all_documents_with_descriptive_names(
    client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    store: ObjectStore = app.state.gateway.objects
    bus.open_session("kari", KARI)
    show_case(bus)
    letter = {"direction": "outgoing", "journal_type": "U", "letter": "decision"}
    sent = [
        (b"plan", document(1, "rev/B.pdf", "SITUASJONSPLAN", b"plan")),
        (b"annet", document(2, "notat.PDF", "ANNET", b"annet", title="notat")),
        (
            b"vedtak",
            document(4, "vedtak.pdf", "VEDTAK", b"vedtak", title="Vedtak: godkjent", **letter),
        ),
    ]
    for content, each in sent:
        store.put(content_key(each.sha256), [content], len(content))
    files = [CaseFile(document=each, key=content_key(each.sha256)) for _, each in sent]
    bus.answer(OpenCaseFiles, CaseFiles(items=files))
    answer = await client.get("/api/v1/cases/case-1/documents.zip", headers=by_token("kari"))
    assert answer.headers["content-disposition"].startswith('attachment; filename="2026_1.zip"')
    with ZipFile(io.BytesIO(answer.content)) as packed:
        assert packed.testzip() is None
        assert {name: packed.read(name) for name in packed.namelist()} == {
            "001 2026-12-23 Situasjonsplan (B).pdf": b"plan",
            "002 2026-12-23 notat.pdf": b"annet",
            "004 2026-12-23 Vedtak godkjent.pdf": b"vedtak",
        }


async def test_duplicate_file_in_one_field_is_flagged(client: AsyncClient, bus: Bus) -> None:
    bus.open_session("kari", KARI)
    plan, other, again = (document(at, f"{at}.pdf", "ANNET", b"") for at in (1, 2, 3))
    again = again.model_copy(update={"sha256": plan.sha256})
    bus.answer(ListDocuments, DocumentList(items=[plan, other, again]))
    chosen = {"kart": [each.document_id for each in (plan, other, again)]}
    address = "/saker/case-1/filer/kart"
    page = (await client.get(address, params=chosen, headers=by_cookie("kari"))).text
    assert re.findall("Dette er den samme filen som (.*?pdf)", page) == ["1.pdf"]


async def test_removed_file_is_hidden_and_unscanned_files_are_not_compared(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    unread = [
        document(at, f"{at}.pdf", "ANNET", b"").model_copy(update={"sha256": None}) for at in (1, 2)
    ]
    bus.answer(ListDocuments, DocumentList(items=unread))
    chosen = {"kart": ["document-1", "document-2", "removed"]}
    address = "/saker/case-1/filer/kart"
    page = (await client.get(address, params=chosen, headers=by_cookie("kari"))).text
    assert re.findall('id="fil-([^"]*)" hx-swap-oob="delete"', page) == ["removed"]
    assert "den samme filen" not in page


async def test_submitted_file_is_listed_before_documents_gets_the_event(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    files = [document(at, f"{at}.pdf", "ANNET", b"") for at in (1, 2)]
    bus.answer(ListDocuments, DocumentList(items=files))
    facts = {"letter": 1, "document_ids": ["document-1"]}
    sent = TimelineEntry(
        at=clock.now(), action="supplement", status="supplemented", by="Kari", facts=facts
    )
    show_case(bus, sent)
    page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    assert ("1.pdf" in page, "2.pdf" in page) == (True, False)


def test_a_records_own_title_is_replaced_only_in_english():
    record = document(1, "svar.pdf", "ANNET", b"", record="answer", title="Svar på brev 2")
    assert name_of(record, "nn") == "Svar på brev 2" != name_of(record, "en")
