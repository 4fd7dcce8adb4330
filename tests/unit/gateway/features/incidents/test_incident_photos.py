"""Incident photos are read only after authorisation, then processed like any upload."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.limits.body_allowance import ANONYMOUS_LIMIT, PHOTO_LIMIT
from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.documents.contract.operations import CompleteUpload, StartPhoto
from services.documents.contract.parts import part_key
from services.documents.contract.types import DocumentView, UploadView
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.reporting import FollowReport
from services.notify.contract.types.incidents import IncidentPhoto, LogEntry
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergency_receipts import own_page, progress
from tests.unit.gateway.features.incidents.test_duty_centre_pages import VIGDIS, incident
from tests.unit.gateway.people import by_cookie
from tests.unit.gateway.platform.test_limits import Endless

__all__ = ["own_page"]
pytestmark = pytest.mark.anyio
PICTURE = bytes(ANONYMOUS_LIMIT + 1)
FILES = {"photo": ("foto.jpg", PICTURE, "image/jpeg")}


@pytest.fixture(autouse=True)
def _documents(bus: Bus) -> None:
    """Stub the documents service to accept any upload."""
    bus.answer(StartPhoto, upload)
    bus.answer(CompleteUpload, document())


def upload(request: StartPhoto) -> UploadView:
    return UploadView(
        upload_id="photo-1",
        case_id=request.reference,
        filename=request.filename,
        size=request.size,
        part_size=PHOTO_LIMIT,
        parts=1,
        arrived=[],
        expires_at=clock.now() + timedelta(hours=1),
    )


def document() -> DocumentView:
    unsaid = ("filename", "kind", "sha256", "title", "uploaded_by")
    facts: dict[str, Any] = dict.fromkeys(unsaid, "")
    return DocumentView(
        document_id="d",
        case_id="A-222222",
        state="quarantined",
        size=1,
        direction="internal",
        journal_type="X",
        dated_on=clock.today(),
        created_at=clock.now(),
        **facts,
    )


async def test_a_reporter_adds_a_photo_without_a_login(
    client: AsyncClient, app: FastAPI, bus: Bus, own_page: str
) -> None:
    bus.answer(FollowReport, progress(utility="vestvik", source="home"))
    fields = {"at": "2026-09-07T10:00:00Z", "lat": "60.39", "lon": "5.32"}
    address = f"/api/v1{own_page.replace('akutt', 'emergencies')}/photos"
    answer = await client.post(address, files=FILES, data=fields)
    assert answer.status_code == 204
    [requested] = [each.request for each in bus.of(StartPhoto)]
    assert (requested.reference, requested.utility) == (own_page.split("/")[2], "vestvik")
    assert (requested.size, requested.taken.lat, requested.source) == (len(PICTURE), 60.39, "home")
    assert b"".join(app.state.gateway.objects.get(part_key("photo-1", 1))) == PICTURE
    odd = await client.post(address, files=FILES, data={"lat": "here"})
    assert odd.status_code == 204, "a photo is not refused for where it was taken"


async def test_photo_form_on_the_receipt_works_without_javascript(
    client: AsyncClient, bus: Bus, own_page: str
) -> None:
    bus.answer(FollowReport, progress(utility="fjordby"))
    assert f'action="{own_page}/bilder"' in (await client.get(own_page)).text
    sent = await client.post(f"{own_page}/bilder", files=FILES, follow_redirects=True)
    assert "Bildet er mottatt" in sent.text
    none = await client.post(f"{own_page}/bilder", files={"photo": ("", b"")})
    assert none.status_code == 422
    assert "Velg en fil." in none.text
    bus.answer(StartPhoto, RemoteRefusal("EnoughPhotos", "conflict"))
    many = await client.post(f"{own_page}/bilder", files=FILES)
    assert "Vi har fått så mange bilder" in many.text
    assert f'hx-get="{own_page}?vist=' in many.text


async def test_body_of_an_unauthorised_photo_upload_is_not_read(
    client: AsyncClient, bus: Bus, own_page: str
) -> None:
    headers = {"Content-Type": "multipart/form-data; boundary=x"}
    for address, status in (
        (f"{own_page[:-1]}/bilder", 404),
        (f"/api/v1{own_page.replace('akutt', 'emergencies')[:-1]}/photos", 404),
        (f"/api/v1{own_page.replace('akutt', 'emergencies')}/photos", 503),  # notify is down
    ):
        body = Endless()
        answer = await client.post(address, content=body, headers=headers)
        assert (answer.status_code, body.read) == (status, 0)
    assert bus.of(StartPhoto) == []


async def test_duty_officer_can_view_and_add_photos_and_export_their_links(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    photo = LogEntry(
        at=clock.now(), kind="photo", by="Kari Forbi", photo=IncidentPhoto(document_id="d1")
    )
    shown = incident("A-222222", "Storgata 1").model_copy(update={"log": [photo]})
    bus.answer(GetIncident, shown)
    headers = by_cookie("vigdis")
    page = await staff_client.get("/hendelser/A-222222?del=naa", headers=headers)
    assert 'src="/api/v1/documents/d1/page"' in page.text
    address = "/api/v1/operator/incidents/A-222222"
    file = await staff_client.get(f"{address}/log.csv", headers=headers)
    assert "http://operator.localhost:8000/api/v1/documents/d1/content" in file.text
    for way in (f"{address}/photos", "/hendelser/A-222222/bilder"):
        answer = await staff_client.post(way, files=FILES, headers=headers)
        assert answer.status_code in (204, 303)
    assert [requested.token for requested in bus.of(StartPhoto)] == ["token of Vigdis Vakt"] * 2
    bus.answer(GetIncident, RemoteRefusal("IncidentNotFound", "not_found"))
    answer = await staff_client.post(f"{address}/photos", files=FILES, headers=headers)
    assert answer.status_code == 404
