"""Public files: validated before they are stored, then shown on their page."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import AsyncClient

from services.chassis import clock
from services.documents.contract.operations import CompleteUpload, StartPublicFile
from services.documents.contract.types import UploadView
from services.notify.contract.operations.news import GetNews
from services.notify.contract.operations.public_files import GetPublicFile, PutPicture
from services.notify.contract.types.news import NewsView
from services.notify.contract.types.public_files import PublicFile, PublicFileKind
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.incidents.test_incident_photos import document
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
EDITOR = SIGRID.model_copy(update={"roles": frozenset({"editor"})})
PHOTO = {"file": ("fagdag.jpg", b"jpeg", "image/jpeg")}
WORDS = {"alt.nb": "To rør", "caption.nb": "Grøfta", "credit": "Ravn"}


def file(kind: PublicFileKind, state: str = "accepted") -> PublicFile:
    """Build a file attached to the seminar article."""
    return PublicFile(
        document_id=f"{kind}-{state}",
        shown_on="news:fagdag",
        kind=kind,
        caption={"nb": f"{kind} {state}"},
        alt={"nb": "To rør"},
        credit="Ravn",
        state=state,
        reason="infected" if state == "rejected" else "",
        filename="fil.pdf",
        size=2000,
    )


def post(*files: PublicFile) -> NewsView:
    """Build a published news article."""
    words, at = {"nb": "Fagdag"}, clock.now()
    return NewsView(
        slug="fagdag",
        title=words,
        lead=words,
        body=words,
        author="Ravn",
        published_at=at,
        updated_at=at,
        files=list(files),
    )


async def test_nothing_is_stored_until_the_form_is_valid(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("ravn", EDITOR, "operator")
    upload = UploadView(
        upload_id="u1",
        case_id="public:fjordby",
        filename="fagdag.jpg",
        size=4,
        part_size=10,
        parts=1,
        arrived=[],
        expires_at=clock.now() + timedelta(hours=1),
    )
    bus.answer(StartPublicFile, upload)
    bus.answer(CompleteUpload, document())
    bus.answer(PutPicture, file("picture"))
    headers, address = by_cookie("ravn"), "/bilder/news:fagdag"
    for missing in WORDS:
        words = {name: text for name, text in WORDS.items() if name != missing}
        refused = await staff_client.post(address, files=PHOTO, data=words, headers=headers)
        assert refused.status_code == 422
        assert f'href="#f-{missing.replace(".", "-")}"' in refused.text
    without = await staff_client.post(address, data=WORDS, headers=headers)
    assert (without.status_code, "Velg en fil." in without.text) == (422, True)
    assert bus.of(StartPublicFile) == []
    added = await staff_client.post(address, files=PHOTO, data=WORDS, headers=headers)
    assert (added.status_code, added.headers["location"]) == (303, "/nyheter/fagdag#filer")
    [requested] = [each.request for each in bus.of(PutPicture)]
    assert (requested.shown_on, requested.document_id, requested.alt.nb) == (
        "news:fagdag",
        "d",
        "To rør",
    )


async def test_readers_and_editors_see_the_files_of_an_article(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("ravn", EDITOR, "operator")
    bus.answer(GetNews, post(file("picture"), file("attachment"), file("picture", "rejected")))
    desk = await staff_client.get("/nyheter/fagdag", headers=by_cookie("ravn"))
    assert 'href="/filer/attachment-accepted"' in desk.text
    assert "Det er virus i filen" in desk.text
    bus.answer(GetPublicFile, file("picture"))
    one = await staff_client.get("/filer/picture-accepted", headers=by_cookie("ravn"))
    assert 'value="To rør"' in one.text
    bus.answer(GetNews, post(file("picture"), file("attachment")))
    read = (await client.get("/nyheter/fagdag")).text
    assert '<img src="/api/v1/public-files/picture-accepted/picture" alt="To rør"' in read
    assert "Foto: Ravn" in read
    assert 'href="/api/v1/public-files/attachment-accepted">attachment accepted</a>' in read
