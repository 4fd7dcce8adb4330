"""Address lookup at Kartverket, with a short timeout."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from typing import Any

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from deploy.sandbox import address_book
from gateway.platform.addresses.kartverket import PAUSE_SECONDS, Kartverket
from gateway.platform.addresses.models import AddressQuery
from gateway.settings import GatewaySettings
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_token
from tests.unit.sandbox.outside import Portal, PortalServer, Sandbox

pytestmark = [pytest.mark.slow, pytest.mark.anyio]


@pytest.fixture(scope="module")
def outside() -> Iterator[Sandbox]:
    sandbox = Sandbox(portal_url="http://localhost:1")
    yield sandbox
    sandbox.close()


@pytest.fixture
def sandbox(outside: Sandbox) -> Sandbox:
    outside.fault("all", "none")
    return outside


@pytest.fixture
def settings(settings: GatewaySettings, sandbox: Sandbox) -> GatewaySettings:
    return settings.model_copy(
        update={"addresses_url": f"{sandbox.http.base_url}/adresser/v1", "addresses_seconds": 0.6}
    )


@pytest.fixture
def register(settings: GatewaySettings) -> Kartverket:
    return Kartverket(settings.addresses_url, settings.addresses_seconds)


async def test_a_client_finds_the_property_of_an_address(
    client: AsyncClient, app: FastAPI, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    answer = await client.get(
        "/api/v1/addresses", params={"q": "eksempelveien 14"}, headers=by_token("kari")
    )
    assert answer.status_code == 200, answer.text
    (hit,) = answer.json()["items"]
    assert hit["property"] == {
        "kommunenr": "4601",
        "gnr": 164,
        "bnr": 123,
        "fnr": 0,
        "snr": 0,
        "address": "Eksempelveien 14",
    }
    assert (hit["postcode"], hit["town"], answer.json()["source"]) == (
        "5003",
        "FJORDBY",
        "kartverket",
    )


@pytest.mark.parametrize(
    "query",
    [{}, {"q": " *"}, {"gnr": 1, "bnr": 2}, {"lat": 60}, {"kommunenr": "46", "gnr": 1, "bnr": 1}],
)
async def test_incomplete_query_is_refused(
    client: AsyncClient, bus: Bus, query: dict[str, Any]
) -> None:
    bus.open_session("kari", KARI)
    answer = await client.get("/api/v1/addresses", params=query, headers=by_token("kari"))
    assert (answer.status_code, answer.json()["code"]) == (422, "InvalidRequest")


async def test_anonymous_lookup_is_refused(client: AsyncClient) -> None:
    assert (await client.get("/api/v1/addresses", params={"q": "x"})).status_code == 401


async def test_partial_address_matches_by_prefix(register: Kartverket) -> None:
    assert (await register.find(AddressQuery(q="Grøftebr"))).total == 4
    by_number = await register.find(AddressQuery(kommunenr="4601", gnr=164, bnr=500))
    assert [hit.address for hit in by_number.items] == ["Stikkledningen 1", "Stikkledningen 3"]
    near = await register.find(AddressQuery(lat=60.3921, lon=5.3243, radius=30))
    assert near.items[0].metres == 0.0


@pytest.mark.parametrize("mode", ["429", "500", "hang"])
async def test_outage_fails_fast_and_pauses_further_lookups(
    register: Kartverket, sandbox: Sandbox, mode: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    sandbox.fault("addresses", mode, count=1)
    assert (await register.find(AddressQuery(q="Eksempelveien 14"))).source == "unavailable"
    sandbox.fault("addresses", "none")
    assert (await register.find(AddressQuery(q="Eksempelveien 14"))).source == "unavailable"
    later = time.monotonic() + PAUSE_SECONDS
    monkeypatch.setattr(clock, "monotonic", lambda: later)
    assert (await register.find(AddressQuery(q="Eksempelveien 14"))).source == "kartverket"


async def test_unreachable_register_is_reported_as_unavailable() -> None:
    nowhere = Kartverket("http://127.0.0.1:1/adresser/v1", 0.5)
    assert (await nowhere.find(AddressQuery(q="Eksempelveien"))).source == "unavailable"


@pytest.mark.parametrize("q", ["?", "??", "- -", "()", '"'])
async def test_punctuation_has_no_hits_and_the_next_search_is_answered(
    register: Kartverket, q: str
) -> None:
    found = await register.find(AddressQuery(q=q))
    assert (found.source, found.items) == ("kartverket", [])
    assert (await register.find(AddressQuery(q="Eksempelveien 14"))).total == 1


async def test_trailing_punctuation_does_not_spoil_a_prefix(register: Kartverket) -> None:
    assert (await register.find(AddressQuery(q="Grøftebr."))).total == 4


async def test_half_a_point_beside_a_cadastral_number_is_ignored(register: Kartverket) -> None:
    query = AddressQuery(kommunenr="4601", gnr=164, bnr=500, lat=60.4)
    assert (await register.find(query)).total == 2


@pytest.fixture(scope="module")
def canned() -> Iterator[Portal]:
    server = PortalServer()
    yield server.portal
    server.close()


async def test_a_rejected_search_or_an_incomplete_address_affects_no_other(canned: Portal) -> None:
    whole = address_book.load()[0]
    incomplete = [whole | {name: None} for name in ("gardsnummer", "adressetekst", "kommunenummer")]
    page = {"metadata": {"totaltAntallTreff": 4}, "adresser": [*incomplete, whole]}
    canned.will_answer("/sok", (400, "{}"), json.dumps(page))
    register, query = Kartverket(canned.url, 3), AddressQuery(q="Eksempelveien")
    assert (await register.find(query)).source == "unavailable"
    assert [hit.address for hit in (await register.find(query)).items] == [whole["adressetekst"]]


async def test_retry_after_is_obeyed(
    register: Kartverket, sandbox: Sandbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    query, now = AddressQuery(q="Eksempelveien 14"), time.monotonic()
    monkeypatch.setattr(clock, "monotonic", lambda: now)
    monkeypatch.setattr("deploy.sandbox.addresses.RETRY_AFTER", "60")
    sandbox.fault("addresses", "429")
    await register.find(query)
    sandbox.fault("addresses", "none")
    now += 30
    assert (await register.find(query)).source == "unavailable"
    now += 31
    assert (await register.find(query)).source == "kartverket"
