"""Staff see the matches of the phrases before a redacted copy is saved."""

from __future__ import annotations

import re
from html import unescape

import pytest
from httpx import AsyncClient

from services.documents.contract.operations import FindRedactionMatches, GetDocument, RedactDocument
from services.documents.contract.redaction import Area, NearMatch, PhraseMatch, RedactionMatches
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.documents.test_case_archive import shielded
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


async def test_phrases_are_saved_only_after_their_matches_were_shown(
    staff_client: AsyncClient, bus: Bus
) -> None:
    document = shielded(1).model_copy(update={"pages": 3, "media_type": "application/pdf"})
    match = PhraseMatch(phrase=0, context="av <b>O’Tveit", areas=[Area(page=1), Area(page=2)])
    bus.open_session("staff", SIGRID, "operator")
    bus.answer(GetDocument, document)
    bus.answer(RedactDocument, document)
    bus.answer(
        FindRedactionMatches,
        RedactionMatches(
            counts=[1],
            matches=[match],
            near_matches=[NearMatch(phrase=0, text="Tvedt", pages=[3])],
            pages_without_text=[3],
            pages_with_pictures=[2],
        ),
    )

    async def save(phrases: str, reviewed: list[str]) -> str:
        address = f"/saker/{document.case_id}/dokumenter/{document.document_id}/sladd"
        form = {"phrases": phrases, "reviewed": reviewed, "title": "Klage", "areas": "3"}
        return (await staff_client.post(address, data=form, headers=by_cookie("staff"))).text

    shown = await save("O'Tveit", [])
    assert bus.of(RedactDocument) == []
    for expected in (
        "Treff som blir sladdet: 1",
        "<strong>Tvedt:",
        "av &lt;b&gt;O’Tveit",
        'href="#side-2"',
        'href="#side-3"',
        'value="3" checked',
        'value="Klage"',
    ):
        assert expected in shown
    assert shown.count('<svg viewBox="0 0 1 1"') == 2
    reviewed = [unescape(each) for each in re.findall('name="reviewed" value="(.*?)"', shown)]
    await save("Nord-Tveit", reviewed)
    assert bus.of(RedactDocument) == []
    await save("O'Tveit\r\n", reviewed)
    assert len(bus.of(RedactDocument)) == 1


@pytest.mark.parametrize(
    ("media_type", "pages", "is_offered"),
    [("application/pdf", 100, True), ("application/pdf", 101, False), ("image/png", 1, False)],
)
async def test_only_a_pdf_of_up_to_100_pages_is_redacted(
    as_staff, bus, media_type, pages, is_offered
):
    bus.answer(
        GetDocument, shielded(1).model_copy(update={"pages": pages, "media_type": media_type})
    )
    page = await as_staff.get("/saker/case-1/dokumenter/document-1/sladd")
    assert ('name="phrases"' in page.text, page.is_client_error) == (is_offered, not is_offered)


@pytest.mark.parametrize(
    ("request_id", "start"), [("r1", "/innsyn/r1"), ("../start", "/saker/case-1")]
)
async def test_saving_returns_to_a_well_formed_access_request(as_staff, bus, request_id, start):
    bus.answer(RedactDocument, shielded(1))
    path = f"/saker/case-1/dokumenter/document-1/sladd?innsyn={request_id}"
    saved = await as_staff.post(path, data={"title": "Klage", "areas": "1"})
    assert saved.headers["location"].startswith(start)
