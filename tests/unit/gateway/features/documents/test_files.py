"""Multipart uploads and document downloads."""

from __future__ import annotations

from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.api.downloads import ByteRange, disposition, parse_range
from gateway.platform.api.upload_parts import PartTicket
from gateway.platform.limits.body_allowance import ANONYMOUS_LIMIT, PART_LIMIT
from gateway.platform.refusals import RangeNotSatisfiable
from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.chassis.objects import ObjectStore, content_key
from services.documents.contract.operations import OpenContent, StartUpload
from services.documents.contract.parts import part_key
from services.documents.contract.types import OpenDocument, UploadView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import KARI, by_token

pytestmark = pytest.mark.anyio
CONTENT = b"%PDF-1.7 " + b"0123456789" * 100
SHA = "ab" * 32


@pytest.fixture
def objects(app: FastAPI) -> ObjectStore:
    store: ObjectStore = app.state.gateway.objects
    return store


@pytest.fixture(autouse=True)
def _signed_in(bus: Bus) -> None:
    bus.open_session("kari", KARI)


def ticket(size: int = 10, minutes: int = 5, number: int = 1) -> PartTicket:
    expires = int((clock.now() + timedelta(minutes=minutes)).timestamp())
    return PartTicket("upload-1", number, size, expires)


async def test_large_file_gets_an_upload_url_per_part(client: AsyncClient, bus: Bus) -> None:
    upload = UploadView(
        upload_id="upload-1",
        case_id="case-1",
        filename="æøå.pdf",
        size=25,
        part_size=10,
        parts=3,
        arrived=[2],
        expires_at=clock.now() + timedelta(hours=1),
    )
    received = iter([RemoteRefusal("CaseUnknown", "not_found"), upload])
    bus.answer(StartUpload, lambda _: next(received))
    body = {"filename": "æøå.pdf", "size": 25, "kind": "FOTO"}
    answer = await client.post("/api/v1/cases/case-1/uploads", json=body, headers=by_token("kari"))
    assert answer.status_code == 201
    parts = answer.json()["parts"]
    assert [(part["number"], part["size"]) for part in parts] == [(1, 10), (3, 5)]
    assert urlsplit(parts[0]["url"]).netloc == "localhost:8000"
    keys = {requested.key for requested in bus.of(StartUpload)}
    assert len(keys) == 1  # retries for a case unknown to documents share one key


async def test_survey_is_checked_against_properties_with_coordinates(
    client: AsyncClient, bus: Bus
) -> None:
    plot = {"kommunenr": "4601", "gnr": 164}
    placed, unplaced = {**plot, "bnr": 1, "lat": 60.39, "lon": 5.32}, {**plot, "bnr": 2}
    show_case(bus, properties=[placed, unplaced])
    bus.answer(StartUpload, RemoteRefusal("FileEmpty", "invalid"))
    body = {"filename": "innmåling.kof", "size": 25, "kind": "INNMALING"}
    await client.post("/api/v1/cases/case-1/uploads", json=body, headers=by_token("kari"))
    against = bus.of(StartUpload)[0].request.survey_case
    assert [(place.lat, place.lon) for place in against.places] == [(60.39, 5.32)]


async def test_a_part_is_stored_whole(client: AsyncClient, objects: ObjectStore) -> None:
    answer = await client.put(ticket().path("upload-key"), content=b"0123456789")
    assert answer.status_code == 204
    assert b"".join(objects.get(part_key("upload-1", 1))) == b"0123456789"


async def test_part_may_exceed_the_anonymous_body_limit(
    client: AsyncClient, objects: ObjectStore
) -> None:
    """The signed URL authorises the upload, so no session is looked up."""
    content = bytes(ANONYMOUS_LIMIT + 1)
    answer = await client.put(ticket(len(content)).path("upload-key"), content=content)
    assert answer.status_code == 204
    assert b"".join(objects.get(part_key("upload-1", 1))) == content


@pytest.mark.parametrize("content", [b"012345678", b"0123456789x", b""])
async def test_part_of_the_wrong_size_is_not_stored(
    client: AsyncClient, objects: ObjectStore, content: bytes
) -> None:
    answer = await client.put(ticket().path("upload-key"), content=content)
    assert (answer.status_code, answer.json()["code"]) == (422, "PartIncomplete")
    assert objects.head(part_key("upload-1", 1)) is None


async def test_tampered_or_expired_url_stores_nothing(
    client: AsyncClient, objects: ObjectStore
) -> None:
    good = ticket().path("upload-key")
    for bad in (
        ticket().path("another-key"),
        ticket(minutes=-1).path("upload-key"),
        good.replace("parts/1?", "parts/2?"),
        good.replace("upload-1", "upload-2"),
        good.replace("size=10", "size=11"),
        good.replace("exp=", "exp=9"),
    ):
        answer = await client.put(bad, content=b"0123456789")
        assert (answer.status_code, answer.json()["code"]) == (403, "SignatureInvalid"), bad
    assert objects.head(part_key("upload-1", 1)) is None


async def test_a_part_over_8_mebibytes_is_refused(client: AsyncClient) -> None:
    address = ticket(size=PART_LIMIT + 1).path("upload-key")
    answer = await client.put(address, content=b"x")
    assert answer.status_code == 413


@pytest.fixture
def opened(objects: ObjectStore, bus: Bus) -> None:
    key = content_key(SHA)
    objects.put(key, [CONTENT], len(CONTENT))
    bus.answer(
        OpenContent,
        OpenDocument(
            key=key,
            filename='Målsatt "skisse".pdf',
            media_type="application/pdf",
            size=len(CONTENT),
            sha256=SHA,
        ),
    )


@pytest.mark.usefixtures("opened")
async def test_a_document_is_a_sandboxed_attachment(client: AsyncClient) -> None:
    answer = await client.get("/api/v1/documents/d/content", headers=by_token("kari"))
    assert answer.content == CONTENT
    headers = answer.headers
    assert headers["content-type"] == "application/pdf"
    assert headers["content-disposition"].startswith('attachment; filename="M_lsatt _skisse_.pdf"')
    assert headers["x-content-type-options"] == "nosniff"
    assert headers["content-security-policy"].startswith("sandbox")
    assert "no-store" in headers["cache-control"]


@pytest.mark.usefixtures("opened")
async def test_range_and_if_range_requests(client: AsyncClient) -> None:
    wanted = by_token("kari") | {"Range": "bytes=9-18"}
    part = await client.get("/api/v1/documents/d/content", headers=wanted)
    assert (part.status_code, part.content) == (206, b"0123456789")
    assert part.headers["content-range"] == f"bytes 9-18/{len(CONTENT)}"
    same = wanted | {"If-Range": part.headers["etag"]}
    assert (await client.get("/api/v1/documents/d/content", headers=same)).status_code == 206
    changed = wanted | {"If-Range": '"other"'}
    whole = await client.get("/api/v1/documents/d/content", headers=changed)
    assert (whole.status_code, whole.content) == (200, CONTENT)
    outside = by_token("kari") | {"Range": "bytes=5000-"}
    refused = await client.get("/api/v1/documents/d/content", headers=outside)
    assert (refused.status_code, refused.json()["facts"]) == (416, {"size": len(CONTENT)})
    assert refused.headers["content-range"] == f"bytes */{len(CONTENT)}"


@pytest.mark.parametrize(
    ("wanted", "span"),
    [
        (None, None),
        ("", None),
        ("bytes=0-0", ByteRange(0, 1)),
        ("bytes=10-", ByteRange(10, 90)),
        ("bytes=-5", ByteRange(95, 5)),
        ("bytes=-500", ByteRange(0, 100)),
        ("bytes=90-500", ByteRange(90, 10)),
        ("bytes=5-4", None),
        ("bytes=-", None),
        ("bytes=0-1,5-6", None),
        ("lines=1-2", None),
    ],
)
def test_ranges_are_parsed_per_rfc_9110(wanted: str | None, span: ByteRange | None) -> None:
    assert parse_range(wanted, 100) == span


@pytest.mark.parametrize("wanted", ["bytes=100-", "bytes=100-200", "bytes=-0"])
def test_ranges_outside_the_file(wanted: str) -> None:
    with pytest.raises(RangeNotSatisfiable):
        parse_range(wanted, 100)


def test_a_name_cannot_break_out_of_its_header() -> None:
    header = disposition('grøft"\r\nSet-Cookie: x=1; .pdf')
    assert "\r" not in header
    assert "\n" not in header
    assert header.endswith("filename*=UTF-8''gr%C3%B8ft%22%0D%0ASet-Cookie%3A%20x%3D1%3B%20.pdf")
