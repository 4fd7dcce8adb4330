"""Entry names, times and shielded documents in the ZIP of a case."""

from __future__ import annotations

import io
import re
from datetime import UTC, date, datetime
from zipfile import ZipFile

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.ui.document_names import file_name_of
from services.chassis import clock
from services.chassis.objects import content_key
from services.documents.contract.operations import ListDocuments, OpenCaseFiles
from services.documents.contract.types import (
    CaseFile,
    CaseFiles,
    DocumentList,
    DocumentView,
    ShieldingView,
)
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import SIGRID, by_cookie
from tests.unit.gateway.ui.test_document_names import document

pytestmark = pytest.mark.anyio
ZIP = "/api/v1/cases/case-1/documents.zip"
PLAN = document(1, "plan.pdf", "ANNET", b"pdf", title="plan")


def shielded(number: int) -> DocumentView:
    shielding = ShieldingView(
        basis="PERSONLIGE_FORHOLD",
        reason="Naboens helse",
        restriction="UO",
        ends_at=None,
        shielded_at=clock.now(),
        shielded_by="Siri",
    )
    return document(number, "nabo.pdf", "ANNET", b"pdf", title="nabo", shielding=shielding)


@pytest.fixture(autouse=True)
def caseworker(bus: Bus) -> None:
    bus.open_session("staff", SIGRID, "operator")
    show_case(bus)


def stored(app: FastAPI, *documents: DocumentView) -> list[CaseFile]:
    for each in documents:
        app.state.gateway.objects.put(content_key(each.sha256), [b"pdf"], 3)
    return [CaseFile(document=each, key=content_key(each.sha256)) for each in documents]


async def download(client: AsyncClient, address: str = ZIP) -> ZipFile:
    return ZipFile(io.BytesIO((await client.get(address, headers=by_cookie("staff"))).content))


@pytest.mark.parametrize(("month", "hour"), [(1, 11), (7, 12)])
async def test_entries_have_norwegian_time(
    staff_client: AsyncClient, app: FastAPI, bus: Bus, month: int, hour: int
) -> None:
    plan = PLAN.model_copy(update={"created_at": datetime(2026, month, 5, 10, 30, tzinfo=UTC)})
    bus.answer(OpenCaseFiles, CaseFiles(items=stored(app, plan)))
    (entry,) = (await download(staff_client)).infolist()
    assert entry.date_time == (2026, month, 5, hour, 30, 0)


@pytest.mark.parametrize(
    "filename",
    ["水" * 146 + ".pdf", "🚰" * 146 + ".pdf", "a\x7f\u202eb.pdf", "plan.p?f", "plan...", "x.pdf "],
)
def test_names_are_legal_on_linux_and_windows(filename: str) -> None:
    name = file_name_of(document(1, filename, "ANNET", b""), 1, "nb")
    assert len(name.encode()) <= 255
    assert not re.search('[\\\\/:*?"<>|\x00-\x1f\x7f\u202e]|[. ]$', name)


async def test_names_that_differ_only_in_case_get_their_own_entries(
    staff_client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    twin = document(1, "PLAN.pdf", "ANNET", b"pdf", title="PLAN")
    bus.answer(OpenCaseFiles, CaseFiles(items=stored(app, PLAN, twin)))
    names = (await download(staff_client)).namelist()
    assert len({name.casefold() for name in names}) == 2


async def test_a_shielded_document_is_marked_in_its_name(
    staff_client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    bus.answer(OpenCaseFiles, CaseFiles(items=stored(app, PLAN, shielded(2))))
    assert (await download(staff_client)).namelist() == [
        "001 2026-12-23 plan.pdf",
        "002 2026-12-23 SKJERMET nabo.pdf",
    ]


async def test_omitted_documents_are_listed_with_their_legal_basis(
    staff_client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    omitted = {"journal_number": 2, "dated_on": date(2026, 12, 23), "legal_basis": "fvl. § 19"}
    bundle = CaseFiles.model_validate({"items": stored(app, PLAN), "omitted": [omitted]})
    bus.answer(OpenCaseFiles, bundle)
    packed = await download(staff_client, f"{ZIP}?without_shielded=true")
    assert bus.of(OpenCaseFiles)[0].request.without_shielded
    listing = packed.read("000 Utelatte dokumenter.txt").decode("utf-8-sig")
    assert "002 2026-12-23 Skjermet dokument: fvl. § 19" in listing


async def test_case_page_omits_shielded_documents_by_default(
    staff_client: AsyncClient, bus: Bus
) -> None:
    documents = [each.model_copy(update={"sent_at": clock.now()}) for each in (PLAN, shielded(2))]
    bus.answer(ListDocuments, DocumentList(items=documents))
    page = (await staff_client.get("/saker/case-1", headers=by_cookie("staff"))).text
    assert re.findall(r'case-1/(documents\.[^"]*)', page) == [
        "documents.zip?without_shielded=true",
        "documents.pdf?without_shielded=true",
        "documents.zip",
        "documents.pdf",
    ]
