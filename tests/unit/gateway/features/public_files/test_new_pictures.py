"""Pictures that are uploaded in the text editor, before their page is saved."""

from __future__ import annotations

import json

import pytest
from httpx import AsyncClient

from services.documents.contract.operations import GetDocument, StartPublicFile
from services.notify.contract.operations.news import WriteNews
from services.notify.contract.operations.public_files import PutPicture
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.incidents.test_incident_photos import document
from tests.unit.gateway.features.public_files.test_public_files import EDITOR, PHOTO, file, post
from tests.unit.gateway.people import by_cookie

pytestmark = pytest.mark.anyio
RAVN = by_cookie("ravn")
TEXTS = {"alt": "To rør", "caption": "Grøfta", "credit": "Ravn"}
ARTICLE = {
    "seen": "nothing",
    "title.nb": "Fagdag",
    "lead.nb": "Takk",
    "body.nb": "![To rør](bilde:kept)",
    "new_pictures": json.dumps([{"document_id": each, **TEXTS} for each in ("kept", "deleted")]),
}


@pytest.fixture(autouse=True)
def editor(bus: Bus) -> None:
    bus.open_session("ravn", EDITOR, "operator")
    bus.answer(WriteNews, post())
    bus.answer(PutPicture, file("picture"))


async def test_saving_attaches_the_pictures_that_are_still_in_the_text(
    staff_client: AsyncClient, bus: Bus
) -> None:
    await staff_client.post("/nyheter/ny", data=ARTICLE, headers=RAVN)
    [put] = [each.request for each in bus.of(PutPicture)]
    assert (put.shown_on, put.document_id, put.caption.nb) == ("news:fagdag", "kept", "Grøfta")


async def test_preview_shows_a_picture_that_is_not_attached_yet(staff_client: AsyncClient) -> None:
    page = await staff_client.post("/nyheter/ny/forhandsvis", data=ARTICLE, headers=RAVN)
    assert 'src="/api/v1/public-files/kept/picture"' in page.text


async def test_malformed_list_saves_nothing(staff_client: AsyncClient, bus: Bus) -> None:
    data = {**ARTICLE, "new_pictures": "[1"}
    answer = await staff_client.post("/nyheter/ny", data=data, headers=RAVN)
    assert (answer.status_code, bus.of(WriteNews)) == (422, [])


async def test_upload_names_the_missing_text(staff_client: AsyncClient, bus: Bus) -> None:
    data = {"alt.nb": "To rør", "caption.nb": "", "credit": "Ravn"}
    answer = await staff_client.post("/nytt-bilde", files=PHOTO, data=data, headers=RAVN)
    assert (answer.status_code, bus.of(StartPublicFile)) == (422, [])
    assert answer.json()["message"].startswith("Bildetekst: ")


async def test_rejected_picture_is_explained(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(
        GetDocument, document().model_copy(update={"state": "rejected", "reason": "infected"})
    )
    answer = await staff_client.get("/nytt-bilde/d", headers=RAVN)
    assert answer.status_code == 422
    assert "virus" in answer.json()["message"]
