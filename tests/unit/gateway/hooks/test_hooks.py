"""Twilio webhooks, authenticated by their signature."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

import pytest
from fastapi import FastAPI
from httpx import AsyncClient, Response
from twilio.request_validator import RequestValidator

from gateway.emergency.lane import EmergencyLane
from gateway.platform.state import Gateway
from services.chassis import clock
from services.chassis.messages import Nothing
from services.notify.contract.operations import on_call
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.subscriptions import EndSubscriptionsByText
from services.notify.contract.operations.taking import (
    AcknowledgeByText,
    AcknowledgeIncident,
    HearIncident,
    PassOnIncident,
)
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import Alarm, TextAnswer
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import FACTS, incident

pytestmark = pytest.mark.anyio
HOME = "http://localhost:8000"


async def provider(
    client: AsyncClient, path: str, parameters: dict[str, str], key: str = "twilio-token"
) -> Response:
    """Post a signed Twilio request under a different host name, as behind a proxy."""
    signature = RequestValidator(key).compute_signature(HOME + path, parameters)
    return await client.post(
        path,
        content=urlencode(parameters),
        headers={
            "Content-Type": "application/x-www-form-urlencoded",
            "X-Twilio-Signature": signature,
            "Host": "10.0.0.7:8000",
        },
    )


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


async def test_a_status_is_recorded(client: AsyncClient, bus: Bus) -> None:
    bus.answer(RecordDeliveryStatus, Nothing())
    reported = {"MessageSid": "SM1", "MessageStatus": "undelivered", "ErrorCode": "30003"}
    answer = await provider(client, "/hooks/twilio/status?delivery=d1", reported)
    assert answer.status_code == 204
    (call,) = bus.of(RecordDeliveryStatus)
    assert call.request == RecordDeliveryStatus(
        provider_id="SM1", delivery_id="d1", status="undelivered", error="30003"
    )
    silent = await provider(client, "/hooks/twilio/status?delivery=d1", {"MessageSid": "SM1"})
    assert (silent.status_code, len(bus.of(RecordDeliveryStatus))) == (204, 1)


async def test_status_returns_503_while_notify_is_down(client: AsyncClient) -> None:
    reported = {"MessageSid": "SM1", "MessageStatus": "delivered"}
    answer = await provider(client, "/hooks/twilio/status", reported)
    assert answer.status_code == 503


@pytest.mark.parametrize("path", ["status", "sms", "voice/announce?ref=A-222222", "voice/ack"])
async def test_wrong_signature_is_refused(client: AsyncClient, path: str, bus: Bus) -> None:
    answer = await provider(client, f"/hooks/twilio/{path}", {"Digits": "1"}, key="another")
    assert (answer.status_code, answer.json()["code"]) == (403, "SignatureInvalid")
    assert bus.asked == []


async def test_a_signature_covers_every_parameter(client: AsyncClient) -> None:
    path, reported = "/hooks/twilio/voice/ack?ref=A-222222", {"Digits": "2"}
    signature = RequestValidator("twilio-token").compute_signature(HOME + path, reported)
    headers = {"X-Twilio-Signature": signature}
    assert (await client.post(path, data=reported, headers=headers)).status_code == 200
    assert (await client.post(path, data={"Digits": "1"}, headers=headers)).status_code == 403
    other = path.replace("222222", "333333")
    assert (await client.post(other, data=reported, headers=headers)).status_code == 403


async def test_the_alarm_is_read_from_the_spool(client: AsyncClient, gateway: Gateway) -> None:
    facts: dict[str, Any] = FACTS | {"description": "Vann & is i gaten <nå>!"}
    kept = await gateway.part(EmergencyLane).take_in(facts, "key", "192.0.2.1")
    address = f"/hooks/twilio/voice/announce?ref={kept.reference}"
    answer = await provider(client, address, {"CallSid": "CA1"})
    assert answer.headers["content-type"].startswith("text/xml")
    text = "Kritisk hendelse. Eksempelveien 14. Vann &amp; is i gaten &lt;nå&gt;! Trykk 1"
    assert text in answer.text
    assert 'language="nb-NO"' in answer.text
    assert f"{HOME}/hooks/twilio/voice/ack?ref={kept.reference}" in answer.text
    assert 'numDigits="1"' in answer.text


@pytest.mark.parametrize("reference", ["A-222222", "../../secret", ""])
async def test_unknown_reference_plays_a_generic_alarm(client: AsyncClient, reference: str) -> None:
    query = urlencode({"ref": reference})
    answer = await provider(client, f"/hooks/twilio/voice/announce?{query}", {"CallSid": "CA1"})
    assert "Akutt hendelse" in answer.text


async def test_pressing_1_acknowledges_while_notify_is_down(
    client: AsyncClient, gateway: Gateway
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    address = f"/hooks/twilio/voice/ack?ref={kept.reference}"
    answer = await provider(client, address, {"Digits": "1", "To": "+4799900001"})
    assert "Du har tatt hendelsen" in answer.text
    marked = gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") or {}
    assert marked["phone"] == "+4799900001"


async def test_pressing_1_acknowledges_an_incident_not_in_the_spool(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(AcknowledgeIncident, incident("A-222222"))
    address = "/hooks/twilio/voice/ack?ref=A-222222"
    answer = await provider(client, address, {"Digits": "1", "To": "+4799900001"})
    assert "Du har tatt hendelsen" in answer.text
    (call,) = bus.of(AcknowledgeIncident)
    assert (call.request.reference, call.request.phone) == ("A-222222", "+4799900001")


async def test_unrecorded_keypress_is_requested_again(client: AsyncClient) -> None:
    address = "/hooks/twilio/voice/ack?ref=A-222222"
    answer = await provider(client, address, {"Digits": "1", "To": "+4799900001"})
    assert answer.status_code == 200
    assert "Vi fikk ikke registrert det. Akutt hendelse." in answer.text
    assert "Du har tatt hendelsen" not in answer.text


async def press(client: AsyncClient, reference: str, digit: str, to: str = "+4799900001") -> str:
    """Simulate a keypress and return the TwiML response."""
    address = f"/hooks/twilio/voice/ack?ref={reference}"
    return (await provider(client, address, {"Digits": digit, "To": to})).text


async def test_second_officer_is_informed_who_accepted_first(
    client: AsyncClient, gateway: Gateway, bus: Bus
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    assert "Du har tatt hendelsen" in await press(client, kept.reference, "1")
    second = "+4799900002"
    assert "En kollega har allerede tatt" in await press(client, kept.reference, "1", second)
    dagfinn = {"acknowledged_by": "Dagfinn Vakt", "acknowledged_phone": "+4799900001"}
    bus.answer(ReportEmergency, incident(kept.reference))
    bus.answer(AcknowledgeIncident, incident(kept.reference).model_copy(update=dagfinn))
    await gateway.part(EmergencyLane).drain.round()
    received = await press(client, kept.reference, "1", second)
    assert "Dagfinn Vakt har allerede tatt hendelsen." in received
    assert "<Gather" not in received
    assert "Du har tatt hendelsen" in await press(client, kept.reference, "1")


async def test_keypress_after_an_sms_acceptance_names_who_accepted(
    client: AsyncClient, gateway: Gateway, bus: Bus
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    bus.answer(ReportEmergency, incident(kept.reference))
    await gateway.part(EmergencyLane).drain.round()
    dagfinn = {"acknowledged_by": "Dagfinn Vakt", "acknowledged_phone": "+4799900002"}
    bus.answer(AcknowledgeIncident, incident(kept.reference).model_copy(update=dagfinn))
    assert "Dagfinn Vakt har allerede tatt" in await press(client, kept.reference, "1")


async def test_keys_for_details_and_for_escalation(
    client: AsyncClient, gateway: Gateway, bus: Bus
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    more = await press(client, kept.reference, "2")
    assert "Vannet spruter opp av gaten. Meldt av Kari Forbi, telefon 90 00 00 77. Trykk 1" in more
    assert "Vi fikk ikke registrert det" in await press(client, kept.reference, "3")
    bus.answer(PassOnIncident, incident(kept.reference))
    assert "Vi ringer neste på vaktlisten." in await press(client, kept.reference, "3")
    (*_, call) = bus.of(PassOnIncident)
    assert (call.request.reference, call.request.phone) == (kept.reference, "+4799900001")
    assert gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") is None


async def test_incident_from_notify_is_read_with_hazards_water_and_reporter(
    client: AsyncClient, bus: Bus
) -> None:
    fields = {
        "reference": "A-222222",
        "reported_at": clock.now(),
        "hazards": ["electricity", "undermining"],
        "water_off": "yes",
        "reporter": {"name": "Nora Muffe", "phone": "+4799900009", "role": "rorlegger"},
    }
    report = EmergencyReport.model_validate(FACTS | fields)
    bus.answer(HearIncident, Alarm(report=report))
    received = await provider(
        client, "/hooks/twilio/voice/announce?ref=A-222222", {"CallSid": "CA1"}
    )
    assert (
        "Kritisk hendelse. Fare: strøm, undergraving. "
        "Innmelderen sier at vannet er stengt. Eksempelveien 14. "
        "Meldt av rørlegger. Vannet spruter opp av gaten. Trykk 1"
    ) in received.text
    assert ">Kritisk hendelse." in received.text, "nobody has asked for this call"
    bus.answer(HearIncident, Alarm(report=report, taken_by="Dagfinn Vakt"))
    late = await provider(client, "/hooks/twilio/voice/announce?ref=A-222222", {"CallSid": "CA1"})
    assert "Dagfinn Vakt har allerede tatt hendelsen." in late.text
    assert "<Gather" not in late.text, "the call ends"


@pytest.mark.parametrize("digits", ["5", "", "11"])
async def test_other_key_repeats_the_alarm(
    client: AsyncClient, gateway: Gateway, digits: str
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    address = f"/hooks/twilio/voice/ack?ref={kept.reference}&more=2"
    answer = await provider(client, address, {"Digits": digits})
    assert "Den tasten virker ikke her. Kritisk hendelse. Eksempelveien 14." in answer.text
    assert "Det er kommet to meldinger til." in answer.text
    assert f"/hooks/twilio/voice/ack?ref={kept.reference}&amp;more=2" in answer.text
    assert gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") is None


@pytest.mark.parametrize(
    ("outcome", "said"),
    [
        ("taken", "Du har tatt hendelsen: Kaien 2."),
        ("not_on_call", ""),
    ],
)
async def test_sms_reply_1_is_answered(
    client: AsyncClient, bus: Bus, outcome: Any, said: str
) -> None:
    bus.answer(AcknowledgeByText, TextAnswer(outcome=outcome, said=said))
    reported = {"MessageSid": "SM7", "From": "+4799900001", "Body": " 1.\r\n"}
    answer = await provider(client, "/hooks/twilio/sms", reported)
    assert said in answer.text
    assert ("<Message>" in answer.text) == bool(said)
    assert [call.request.phone for call in bus.of(AcknowledgeByText)] == ["+4799900001"]


async def test_unrecorded_sms_reply_1_gets_an_error_reply(client: AsyncClient) -> None:
    reported = {"MessageSid": "SM7", "From": "+4799900001", "Body": "1"}
    answer = await provider(client, "/hooks/twilio/sms", reported)
    assert "Trykk 1 når vi ringer" in answer.text


async def test_other_sms_replies_are_answered_only_by_notify(client: AsyncClient, bus: Bus) -> None:
    reported = {"MessageSid": "SM7", "From": "+4799900001", "Body": "Ja"}
    assert "<Message>" not in (await provider(client, "/hooks/twilio/sms", reported)).text
    bus.answer(AcknowledgeByText, TextAnswer(outcome="not_understood", said="Svar bare 1."))
    assert "Svar bare 1." in (await provider(client, "/hooks/twilio/sms", reported)).text
    assert {call.request.is_one for call in bus.of(AcknowledgeByText)} == {False}


@pytest.mark.parametrize(
    ("reference", "digit"),
    [("notice", "1"), ("notice", "2"), ("notice", "3"), ("T-222222", "3")],
)
async def test_keypad_options_are_refused_on_notice_and_test_calls(
    client: AsyncClient, bus: Bus, reference: str, digit: str
) -> None:
    assert "Den tasten virker ikke her." in await press(client, reference, digit)
    assert bus.of(AcknowledgeIncident) == bus.of(PassOnIncident) == []


@pytest.mark.parametrize("text", ["STOPP", " stop.\r\n"])
async def test_stopp_unsubscribes_the_sender(client, bus, text):
    bus.answer(EndSubscriptionsByText, TextAnswer(outcome="not_on_call", said="Du er meldt av."))
    reported = {"MessageSid": "SM7", "From": "+4799900050", "Body": text}
    assert "Du er meldt av." in (await provider(client, "/hooks/twilio/sms", reported)).text
    assert [call.request.phone for call in bus.of(EndSubscriptionsByText)] == ["+4799900050"]


@pytest.mark.parametrize(
    ("text", "blocked"),
    [
        *((word, [True]) for word in ("STOP", " stop\n", "Cancel", "END", "QUIT", "UNSUBSCRIBE")),
        *((word, [True]) for word in ("STOPALL", "REVOKE", "OPTOUT")),
        *((word, [False]) for word in ("START", "yes", "UNSTOP")),
        *((word, []) for word in ("STOPP", "stop the pump", "1")),
    ],
)
async def test_twilios_keywords_block_and_unblock_the_phone(client, bus, text, blocked):
    bus.answer(on_call.RecordSmsBlock, Nothing())
    bus.answer(EndSubscriptionsByText, TextAnswer(outcome="not_on_call"))
    reported = {"MessageSid": "SM7", "From": "+4799900050", "Body": text}
    assert (await provider(client, "/hooks/twilio/sms", reported)).status_code == 200
    assert [call.request.blocked for call in bus.of(on_call.RecordSmsBlock)] == blocked


async def test_key_1_acknowledges_one_report_and_reads_out_the_next(client, gateway):
    """The lifeline has made one call about three reports, and notify is down."""
    lane, references = gateway.part(EmergencyLane), []
    for severity, street in ((2, "Kaien 1"), (3, "Kaien 2"), (1, "Kaien 3")):
        facts = FACTS | {"severity": severity, "place": {"address": street}}
        references.append((await lane.take_in(facts, street, f"192.0.{severity}.1")).reference)
        lane.spool.mark(references[-1], "rung", sid="CA1")
    first, mild, grave = references

    def acknowledged() -> set[str]:
        return {each for each in references if lane.spool.marked(each, "acked")}

    async def take(reference: str, more: int) -> str:
        address = f"/hooks/twilio/voice/ack?ref={reference}&more={more}"
        return (await provider(client, address, {"Digits": "1", "To": "+4799900001"})).text

    said = await take(first, 2)
    assert acknowledged() == {first}
    assert "Kaien 3" in said
    assert f"ack?ref={grave}&amp;more=1" in said
    assert f"ack?ref={mild}&amp;more=0" in await take(grave, 1)
    assert "<Gather" not in await take(mild, 0)
    assert acknowledged() == {*references}


@pytest.mark.parametrize("is_notify_up", [True, False])
async def test_key_1_in_notifys_shared_call_never_passes_over_the_rest(client, bus, is_notify_up):
    bus.answer(AcknowledgeIncident, incident("A-222222"))
    if is_notify_up:
        report = EmergencyReport(reference="A-333333", reported_at=clock.now(), **FACTS)
        bus.answer(HearIncident, Alarm(report=report, waiting=["A-333333"]))
    address = "/hooks/twilio/voice/ack?ref=A-222222&more=1"
    said = (await provider(client, address, {"Digits": "1", "To": "+4799900001"})).text
    assert ("ack?ref=A-333333" if is_notify_up else "Se etter flere meldinger i portalen") in said
