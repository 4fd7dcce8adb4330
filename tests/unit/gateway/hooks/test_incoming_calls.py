"""Incoming calls to the duty number: connected while services are down, and recorded as
incidents.
"""

from __future__ import annotations

import asyncio
import json
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlencode

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.emergency.lane import EmergencyLane
from gateway.platform.state import Gateway
from gateway.settings import GatewaySettings
from services.chassis import clock
from services.chassis.messages import Nothing
from services.notify.contract.operations.reporting import KeepRecording, ReportEmergency
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import incident
from tests.unit.gateway.hooks.test_hooks import provider

pytestmark = pytest.mark.anyio
VOICE = "/hooks/twilio/voice/incoming"
CALL, CALLER = "CA77", "+4790000077"
ADA, BIRK, RESERVE = "+4799900021", "+4799900022", "+4799900029"
TOLD = {"CallSid": CALL, "From": CALLER, "To": "+4712345678"}


@pytest.fixture
def settings(settings: GatewaySettings, tmp_path: Path) -> GatewaySettings:
    """Provide settings with a roster in which Ada is currently on call."""
    now = clock.now()
    shifts = [
        {"starts_at": (now + timedelta(hours=away)).isoformat(), "phones": phones}
        for away, phones in ((-9, [BIRK]), (-1, [ADA, BIRK]), (7, [BIRK]))
    ]
    spooled_report = {"fjordby": {"revision": 3, "phones": [RESERVE], "shifts": shifts}}
    (tmp_path / "on_call.json").write_text(json.dumps(spooled_report))
    return settings.model_copy(update={"lifeline_dir": str(tmp_path)})


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


def spooled_report(gateway: Gateway) -> EmergencyReport | None:
    """Return the call's spooled report, or None."""
    return gateway.part(EmergencyLane).spool.report(reference_for(CALL))


async def post_step(client: AsyncClient, step: int = 0, **reported: str) -> str:
    """Post a step of an incoming call and return the TwiML response."""
    answer = await provider(client, f"{VOICE}?utility=fjordby&step={step}", {**TOLD, **reported})
    assert answer.status_code == 200, answer.text
    return answer.text


async def test_caller_is_connected_along_the_escalation_steps(client: AsyncClient) -> None:
    dialled = [
        [phone for phone in (ADA, BIRK, RESERVE) if phone in await post_step(client, step)]
        for step in range(3)
    ]
    assert dialled == [[ADA], [BIRK], [ADA, BIRK, RESERVE]]
    assert "step=1" in await post_step(client)
    assert "<Hangup" in await post_step(client, 1, DialBridged="true", DialCallStatus="completed")


async def test_officer_who_answers_accepts_the_incident_without_paging(
    client: AsyncClient, gateway: Gateway, bus: Bus
) -> None:
    about = urlencode({"utility": "fjordby", "call": CALL})
    leg = {"CallSid": "CA78", "From": CALLER, "To": ADA}
    requested = await provider(client, f"{VOICE}/screen?{about}", leg)
    assert "Trykk 1" in requested.text
    voicemail = await provider(client, f"{VOICE}/answered?{about}", leg)
    assert "<Hangup" in voicemail.text
    assert spooled_report(gateway) is None
    await provider(client, f"{VOICE}/answered?{about}", {**leg, "Digits": "1"})
    ended = await provider(client, f"{VOICE}/ended?utility=fjordby", TOLD)
    assert ended.status_code == 204
    report = spooled_report(gateway)
    assert report is not None
    assert (report.reporter.phone, report.severity) == (CALLER, 3)
    assert (gateway.part(EmergencyLane).spool.marked(report.reference, "acked") or {})[
        "phone"
    ] == ADA
    assert len(list(gateway.part(EmergencyLane).spool.references())) == 1
    await gateway.part(EmergencyLane).drain.round()
    assert {requested.request.taken for requested in bus.of(ReportEmergency)} == {True}


async def test_unanswered_call_is_critical_and_recorded(
    client: AsyncClient, gateway: Gateway, bus: Bus
) -> None:
    output = await post_step(client, 4)
    report = spooled_report(gateway)
    assert report is not None
    assert (report.severity, report.unwritten) == (1, True)
    assert "<Record" in output
    assert "telefonnummeret ditt" in output, "a hidden caller cannot be called back without it"
    assert f"ref={report.reference}" in output
    recording = {"RecordingSid": "RE1", "RecordingUrl": "https://opptak.example/RE1"}
    address = f"{VOICE}/recorded?ref={report.reference}"
    assert (await provider(client, address, {"RecordingSid": "RE1"})).status_code == 204
    assert gateway.part(EmergencyLane).spool.recordings(report.reference) == {}
    assert (await provider(client, address, recording)).status_code == 204
    await gateway.part(EmergencyLane).drain.round()
    assert bus.of(KeepRecording) == [], "notify is away, and is told when it is back"
    bus.answer(ReportEmergency, incident(report.reference))
    bus.answer(KeepRecording, Nothing())
    for _ in range(2):
        await gateway.part(EmergencyLane).drain.round()
    (reported,) = bus.of(KeepRecording)
    assert reported.request.recording == recording["RecordingUrl"]


@pytest.mark.parametrize(
    ("caller", "name", "phone"),
    [("+4799900077", "Innringer", "+4799900077"), ("anonymous", "Innringer med skjult nummer", "")],
)
async def test_hang_up_creates_a_report_that_asks_to_call_back_only_a_known_number(
    client: AsyncClient, gateway: Gateway, caller: str, name: str, phone: str
) -> None:
    call = {**TOLD, "From": caller, "To": "+4755567815"}
    await provider(client, f"{VOICE}/ended?utility=fjordby", call)
    report = spooled_report(gateway)
    assert report is not None
    assert ("la på" in report.description, report.severity) == (True, 2)
    assert (report.reporter.name, report.reporter.phone) == (name, phone)
    assert report.description.endswith(". Ring tilbake.") == bool(phone)


async def test_reference_collision_with_another_utility_loses_no_call(
    client: AsyncClient, gateway: Gateway
) -> None:
    for utility in ("vestvik", "fjordby"):
        await provider(client, f"{VOICE}/ended?utility={utility}", TOLD)
    spool = gateway.part(EmergencyLane).spool
    reports = [spool.report(reference) for reference in spool.references()]
    assert sorted(report.utility for report in reports if report) == ["fjordby", "vestvik"]


@pytest.mark.parametrize("path", ["", "/screen", "/answered", "/ended", "/recorded", "/thanks"])
async def test_incoming_call_hooks_require_a_signature(
    client: AsyncClient, gateway: Gateway, path: str
) -> None:
    address = f"{VOICE}{path}?utility=fjordby&call={CALL}&ref=A-222222"
    forged = await provider(client, address, {**TOLD, "Digits": "1"}, key="another")
    assert (forged.status_code, forged.json()["code"]) == (403, "SignatureInvalid")
    assert list(gateway.part(EmergencyLane).spool.references()) == []


async def test_each_recording_of_a_call_reaches_notify_under_its_own_key(
    client: AsyncClient, gateway: Gateway, bus: Bus, settings: GatewaySettings
) -> None:
    await provider(client, f"{VOICE}/ended?utility=fjordby", TOLD)
    reference, urls = reference_for(CALL), [f"https://opptak.example/RE{n}" for n in range(3)]
    of_an_earlier_release = Path(settings.spool_dir, f"{reference}.recorded")
    of_an_earlier_release.write_text(json.dumps({"url": urls[0]}))
    for url in urls[1:]:
        await provider(client, f"{VOICE}/recorded?ref={reference}", {"RecordingUrl": url})
    bus.answer(ReportEmergency, incident(reference))
    bus.answer(KeepRecording, Nothing())
    async with asyncio.timeout(10):
        while gateway.part(EmergencyLane).spool.unsettled():
            await gateway.part(EmergencyLane).drain.round()
    sent = {each.key: each.request.recording for each in bus.of(KeepRecording)}
    assert sorted(sent.values()) == urls


async def test_reserves_are_dialled_without_phones_that_may_go_to_voicemail(
    client: AsyncClient,
) -> None:
    document = await post_step(client, 3)
    assert [phone for phone in (ADA, BIRK, RESERVE) if phone in document] == [RESERVE]
