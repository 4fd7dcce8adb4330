"""The WMS client, against a server on loopback."""

from __future__ import annotations

import asyncio
import io
import time
from collections.abc import Iterator

import pytest
from PIL import Image
from pyproj import Transformer

from gateway.features.map_layers.wms import client
from gateway.features.map_layers.wms.protocol import Connection, WmsFailed
from gateway.features.map_layers.wms.sealing import seal, unseal
from gateway.settings import InternalTargets
from services.cases.contract.operations.map_layers import GetCasePictureAccess
from services.cases.contract.types.map_layers import WmsAccess
from tests.support.map_layers import Wms, at, exception_report, serving_wms


@pytest.fixture
def wms() -> Iterator[Wms]:
    with serving_wms() as served:
        yield served


def connect(wms: Wms, **changes: object) -> Connection:
    url = f"{wms.origin}/wms?map=va.map&request=GetCapabilities&version=1.0.0"
    wanted = Connection.model_validate({"url": url, "layers": ["vann"], **changes})
    return asyncio.run(client.connect(wanted, InternalTargets(utility=(wms.origin,))))


def failure(wms: Wms, **changes: object) -> WmsFailed:
    with pytest.raises(WmsFailed) as failed:
        connect(wms, **changes)
    return failed.value


@pytest.mark.parametrize(
    ("version", "system", "bbox"),
    [
        ("1.3.0", "EPSG:4326", (60, 5, 61, 6)),
        ("1.3.0", "EPSG:4258", (60, 5, 61, 6)),
        ("1.3.0", "CRS:84", (5, 60, 6, 61)),
        ("1.1.1", "EPSG:4326", (5, 60, 6, 61)),
        ("1.3.0", "EPSG:3857", (556597.45, 8399737.89, 667916.94, 8625823.20)),
    ],
)
def test_the_box_has_the_axis_order_of_the_negotiated_version(
    wms: Wms, version: str, system: str, bbox: tuple[float, ...]
) -> None:
    wms.version, wms.system = version, system
    allowed = InternalTargets(utility=(wms.origin,))
    png = asyncio.run(client.get_picture(connect(wms), allowed, (5, 60, 6, 61), (20, 10)))
    requested = wms.requests[-1]
    assert tuple(map(float, requested["BBOX"].split(","))) == pytest.approx(bbox, abs=0.01)
    assert (requested["MAP"], requested["TRANSPARENT"], png[1:4]) == ("va.map", "TRUE", b"PNG")


def test_credentials_are_sent_and_stored_encrypted(wms: Wms) -> None:
    wms.authorization = "Basic dmE6aGVtbWVsaWc="
    assert failure(wms).code == "wms_credentials"
    connection = connect(wms, username="va", password="hemmelig")
    sealed = seal(connection, "key", "fjordby")
    assert unseal(sealed, "key", "fjordby") == connection
    for key, utility in (("other", "fjordby"), ("key", "vestvik")):
        with pytest.raises(WmsFailed):
            unseal(sealed, key, utility)


def test_the_administrator_learns_what_the_server_lacks(wms: Wms) -> None:
    assert failure(wms, layers=["avlop"]).facts == {"name": "avlop", "names": "vann"}
    wms.system = "EPSG:3006"
    assert failure(wms).code == "wms_system"
    wms.canned = (200, exception_report("LayerNotDefined"))
    assert failure(wms).facts == {"text": "LayerNotDefined Refused"}


@pytest.mark.parametrize(
    ("status", "body", "code"),
    [
        (200, b"<html><body>Logg inn</body></html>", "wms_not_wms"),
        (200, b'<!DOCTYPE a [<!ENTITY b "c">]><WMS_Capabilities version="1.3.0"/>', "wms_not_wms"),
        (400, exception_report("InvalidFormat"), "wms_exception"),
        (302, b"", "wms_status"),
        (200, b" " * 2000, "wms_too_large"),
    ],
    ids=("html", "entity", "exception", "redirect", "large"),
)
def test_a_bad_response_is_named(
    wms: Wms, monkeypatch: pytest.MonkeyPatch, status: int, body: bytes, code: str
) -> None:
    monkeypatch.setattr(client, "MAX_RESPONSE_BYTES", 1000)
    wms.canned = (status, body)
    assert (failure(wms).code, len(wms.requests)) == (code, 1)


def test_a_slow_server_times_out(wms: Wms, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client, "TIMEOUT_SECONDS", 0.05)
    monkeypatch.setattr(wms, "answer", lambda *_: time.sleep(0.5) or (200, b""))
    assert failure(wms).code == "wms_timeout"


def test_an_internal_address_needs_the_allow_list(wms: Wms) -> None:
    with pytest.raises(WmsFailed, match="wms_not_public"):
        asyncio.run(client.connect(Connection(url=wms.origin, layers=["vann"]), InternalTargets()))
    assert wms.requests == []


def test_a_name_must_resolve_to_public_addresses() -> None:
    async def resolve() -> None:
        await client.PublicResolver().resolve("localhost", 443)

    with pytest.raises(WmsFailed, match="wms_not_public"):
        asyncio.run(resolve())


@pytest.mark.parametrize("system", ["EPSG:25832", "EPSG:25833", "EPSG:32635", "EPSG:11022"])
def test_a_picture_in_utm_is_reprojected_and_shows_nothing_outside_the_box(wms, system):
    same = system.replace("11022", "25832")  # pyproj's registry is older than that code
    to_utm = Transformer.from_crs("EPSG:4326", same, always_xy=True).transform
    wms.system, wms.manholes = system, (to_utm(*at(90, 80)), to_utm(*at(50, 102)))
    connection, allowed = connect(wms), InternalTargets(utility=(wms.origin,))

    def picture(*bounds):
        png = asyncio.run(client.get_picture(connection, allowed, bounds, (500, 500)))
        return Image.open(io.BytesIO(png))

    assert picture(*at(0, 0), *at(100, 100)).getbbox() == pytest.approx((445, 95, 455, 105), abs=1)
    assert picture(-180, -90, 180, 90).size == picture(100, 0, 101, 1).size == (500, 500)


def test_a_map_must_be_a_picture_of_the_requested_size(wms):
    Image.new("RGBA", (1, 1)).save(dot := io.BytesIO(), "PNG")
    for system, body in (("EPSG:4326", b"<html>Logg inn</html>"), ("EPSG:25832", dot.getvalue())):
        wms.system, wms.canned = system, None
        connection, allowed = connect(wms), InternalTargets(utility=(wms.origin,))
        wms.canned = (200, body)
        with pytest.raises(WmsFailed, match="wms_not_wms"):
            asyncio.run(client.get_picture(connection, allowed, (5, 60, 6, 61), (20, 10)))


@pytest.mark.anyio
async def test_a_firm_gets_no_picture_without_a_permitted_area(as_firm, bus):
    bus.answer(GetCasePictureAccess, WmsAccess(connection=""))
    assert (await as_firm.get("/api/v1/cases/c1/pipes/vann/0")).json()["code"] == "MapLayerNotFound"
