"""The administrator's view of files to restore and of storage migration progress."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import AsyncClient

from services.chassis import clock
from services.documents.contract.operations import GetStoredFiles
from services.documents.contract.stored_files import FaultyFile, StoredFiles
from services.documents.contract.types import DocumentView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
NOW = clock.now()
DOCUMENT = DocumentView(
    document_id="plan",
    case_id="case-1",
    filename="plan.pdf",
    kind="ANNET",
    state="accepted",
    size=2048,
    sha256="ab" * 32,
    direction="incoming",
    journal_type="I",
    title="Plan for grøften",
    dated_on=NOW.date(),
    uploaded_by="Kari Nordmann",
    created_at=NOW,
)
STORED = StoredFiles(
    compared_at=NOW - timedelta(hours=9),
    nights=30,
    faulty=[FaultyFile(document=DOCUMENT, fault="missing", found_at=NOW)],
    unsent=0,
    unclaimed=1,
    to_move=1200,
    to_move_bytes=5 * 1024 * 1024,
)


async def section(staff_client: AsyncClient) -> str:
    page = (await staff_client.get("/drift", headers=by_cookie("staff"))).text
    return " ".join(page.partition('id="filer"')[2].partition('id="meldinger"')[0].split())


async def test_files_to_restore_are_listed_with_their_case(
    staff_client: AsyncClient, bus: Bus
) -> None:
    administrator = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
    bus.open_session("staff", administrator, "operator")
    assert "Svarer ikke" in await section(staff_client)

    bus.answer(GetStoredFiles, STORED)
    shown = await section(staff_client)
    assert '<a href="/saker/case-1/dokumenter/plan">Plan for grøften</a>' in shown
    assert "Mangler" in shown
    assert "1 fil i lageret hører ikke til noe dokument" in shown
    assert "1200 filer (5,0 MB) skal fortsatt flyttes" in shown

    bus.answer(GetStoredFiles, STORED.model_copy(update={"faulty": [], "to_move": 0}))
    shown = await section(staff_client)
    assert "Ingen filer mangler" in shown
    assert "Alle filer er flyttet" in shown
