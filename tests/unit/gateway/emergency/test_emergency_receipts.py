"""The reporter's private status page, and prefilled contact details for logged-in users."""

from __future__ import annotations

from datetime import timedelta

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.emergency.lane import EmergencyLane
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.state import Gateway
from gateway.settings import GatewaySettings
from services.chassis import clock
from services.chassis.messages.own_data import OwnEntries, OwnEntry
from services.identity.contract.operations.sessions import CheckSession
from services.notify.contract.operations.housekeeping import ExportMine
from services.notify.contract.operations.reporting import FollowReport
from services.notify.contract.types.emergencies import ReportProgress
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import REPORT, spooled_report
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
DUTY_PHONE = 'href="tel:+4712345678"'


@pytest.fixture
async def own_page(client: AsyncClient) -> str:
    """Submit a report and return the secret URL of its status page."""
    taken = (await client.post("/api/v1/emergencies", json=REPORT)).json()
    return f"/akutt/{taken['reference']}/{taken['secret']}"


def progress(**own: object) -> ReportProgress:
    """Build notify's reply about a report's progress."""
    facts = {"reported_at": clock.now(), "acknowledged_at": None, "resolved_at": None}
    return ReportProgress.model_validate({**facts, **own})


async def test_status_page_uses_the_spool_while_notify_is_down(
    client: AsyncClient, app: FastAPI, own_page: str
) -> None:
    page = await client.get(own_page)
    assert "Vi får ikke sjekket akkurat nå" in page.text
    assert DUTY_PHONE in page.text
    gateway: Gateway = app.state.gateway
    await gateway.part(EmergencyLane).acknowledge(
        own_page.split("/")[2], "+4799900001", clock.now()
    )
    assert "Vakten har tatt meldingen" in (await client.get(own_page)).text


async def test_status_page_polls_notify_and_skips_unchanged_updates(
    client: AsyncClient, bus: Bus, own_page: str
) -> None:
    asks = {"HX-Request": "true"}
    bus.answer(FollowReport, RemoteRefusal("IncidentNotFound", "not_found"))
    assert "Vakten blir ringt opp nå" in (await client.get(own_page)).text
    bus.answer(FollowReport, progress())
    assert (await client.get(f"{own_page}?vist=received", headers=asks)).status_code == 204
    bus.answer(FollowReport, progress(acknowledged_at=clock.now()))
    taken = await client.get(f"{own_page}?vist=received", headers=asks)
    assert "Vakten har tatt meldingen" in taken.text
    bus.answer(FollowReport, progress(acknowledged_at=clock.now(), photos_refused=1))
    reported = await client.get(f"{own_page}?vist=taken", headers=asks)
    assert "Ett av bildene dine lot seg ikke åpne" in reported.text
    assert (await client.get(f"{own_page}?vist=taken1", headers=asks)).status_code == 204
    later = clock.now() + timedelta(hours=2)
    bus.answer(FollowReport, progress(acknowledged_at=clock.now(), resolved_at=later))
    closed = (await client.get(own_page)).text
    assert "Hendelsen er avsluttet" in closed
    assert f'hx-get="{own_page}' not in closed


async def test_status_url_cannot_be_derived_from_the_reference(
    client: AsyncClient, bus: Bus, own_page: str
) -> None:
    other = (await client.post("/api/v1/emergencies", json=REPORT)).json()["reference"]
    reference, secret = own_page.split("/")[2:]
    for path in (f"{other}/{secret}", f"{reference}/{secret[:-1]}", f"{reference}/ø"):
        assert (await client.get(f"/akutt/{path}")).status_code == 404
        assert (await client.get(f"/api/v1/emergencies/{path}")).status_code == 404
    assert bus.of(FollowReport) == []


async def test_name_and_phone_are_prefilled_for_a_logged_in_user(
    client: AsyncClient, bus: Bus, settings: GatewaySettings
) -> None:
    bus.open_session("s", KARI)
    contact = OwnEntry(what="contact", at=None, about="", details={"mobile": "+4799900001"})
    bus.answer(ExportMine, OwnEntries(items=[contact], next=None))
    headers = by_cookie("s")
    form = (await client.get("/akutt", headers=headers)).text
    assert f'value="{KARI.name}"' in form
    assert 'value="99 90 00 01"' in form
    assert '<option value="rorlegger" selected' in form
    fields = {"place.address": "Storgata 1", "description": "Vann i gata", "severity": "1"}
    await client.post("/akutt", data={**fields, "from_device": "yes"}, headers=headers)
    reporter = spooled_report(settings).reporter
    assert (reporter.name, reporter.phone, reporter.role) == (KARI.name, "+4799900001", "rorlegger")
    bus.answer(CheckSession, TimeoutError())
    assert DUTY_PHONE in (await client.get("/akutt", headers=headers)).text
