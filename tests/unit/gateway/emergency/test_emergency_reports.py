"""Details that the gateway adds to a report, and deduplication of retries."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.hooks.speech import alarm
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.addresses.models import AddressAnswer, AddressHit, AddressQuery
from gateway.settings import GatewaySettings
from services.chassis.norway import Property
from services.notify.incidents.texts import page_values
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import spooled_report
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
FORM = {
    "key": "k1",
    "place.position": "60.3931, 5.3277",
    "description": "Lekkasje",
    "severity": "1",
}


def hit(address: str, metres: float) -> AddressHit:
    place: dict[str, Any] = {"postcode": "5003", "town": "Fjordby", "municipality": "Fjordby"}
    plot = Property(kommunenr="4601", gnr=1, bnr=1)
    return AddressHit(address=address, metres=metres, property=plot, **place)


async def two_houses(_: Kartverket, query: AddressQuery) -> AddressAnswer:
    assert (query.lat, query.lon) == (60.3931, 5.3277)
    return AddressAnswer(source="kartverket", items=[hit("Kaien 2", 80), hit("Kaien 4", 12)])


async def no_answer(*_: object) -> None:
    await asyncio.Event().wait()


async def test_retry_with_a_longer_wait_is_the_same_report(
    client: AsyncClient, settings: GatewaySettings
) -> None:
    tries = [await client.post("/akutt", data={**FORM, "waited": each}) for each in ("0", "15")]
    assert tries[0].headers["location"] == tries[1].headers["location"]
    assert spooled_report(settings).reference in tries[0].headers["location"]


async def test_bare_position_gets_the_nearest_address(
    client: AsyncClient, settings: GatewaySettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Kartverket, "find", two_houses)
    await client.post("/akutt", data=FORM)
    report = spooled_report(settings)
    assert page_values(report, "")["place"] == "Ved Kaien 4"
    assert "Kritisk hendelse. Ved Kaien 4. Lekkasje." in alarm(report)
    assert (report.place.lat, report.place.lon) == (60.3931, 5.3277)


async def test_address_lookup_timeout_does_not_block_or_duplicate_a_report(
    client: AsyncClient, settings: GatewaySettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    for register in (no_answer, two_houses):
        monkeypatch.setattr(Kartverket, "find", register)
        assert (await client.post("/akutt", data=FORM)).status_code == 303
    assert page_values(spooled_report(settings), "")["place"] == "Posisjon 60.39310, 5.32770"


async def test_report_includes_the_logged_in_users_firm(
    client: AsyncClient, bus: Bus, settings: GatewaySettings
) -> None:
    firm = {"firm_name": "Muffe Rør AS", "firm_orgnr": "311153056"}
    bus.open_session("kari", KARI.model_copy(update=firm))
    page = await client.get("/akutt", headers=by_cookie("kari"))
    assert 'name="reporter.orgnr" value="311153056"' in page.text
    await client.post("/akutt", data={**FORM, "from_device": "yes"}, headers=by_cookie("kari"))
    report = spooled_report(settings)
    assert report.reporter.orgnr == "311153056"
    assert page_values(report, "")["reporter"].endswith(", Muffe Rør AS")


async def test_the_form_asks_where_and_what_first_and_presets_no_answer(
    client: AsyncClient,
) -> None:
    page = (await client.get("/akutt")).text
    requested = ("place.address", "description", "severity", "water_off", "hazards")
    assert sorted(requested, key=lambda name: page.index(f'name="{name}"')) == list(requested)
    assert 'name="water_off" value="unknown"' in page
    assert " checked" not in page


async def test_an_unanswered_water_question_is_unknown_and_not_read_out(
    client: AsyncClient, settings: GatewaySettings
) -> None:
    await client.post("/akutt", data=FORM)
    report = spooled_report(settings)
    assert report.water_off == "unknown"
    assert "stengt" not in alarm(report) + " ".join(page_values(report, "").values())
