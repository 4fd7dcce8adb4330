"""Vonage webhooks. Forged, altered and replayed requests have no effect."""

from __future__ import annotations

import hashlib
import json
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

import jwt
import pytest
from httpx import AsyncClient, Response

from gateway.emergency.lane import EmergencyLane
from gateway.platform.state import Gateway
from gateway.settings import GatewaySettings, VonageSignature
from services.chassis import clock
from services.chassis.messages import Nothing
from services.notify.contract.call_addresses import call_address
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.subscriptions import EndSubscriptionsByText
from services.notify.contract.operations.taking import AcknowledgeByText
from services.notify.contract.types.incidents import TextAnswer
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import FACTS
from tests.unit.gateway.hooks.test_hooks import gateway

__all__ = ["gateway"]
pytestmark = pytest.mark.anyio
SECRET = "vonage-signature-secret-of-32-letters"
PRESSED: dict[str, Any] = {
    "dtmf": {"digits": "1", "timed_out": False},
    "to": "4799900001",
    "uuid": "aaaaaaaa-bbbb-cccc-dddd-0123456789ab",
}


@pytest.fixture
def settings(settings: GatewaySettings) -> GatewaySettings:
    """Provide settings with Vonage configured."""
    return settings.model_copy(update={"vonage": VonageSignature(signature_secret=SECRET)})


def address(step: str, secret: str = SECRET, **about: object) -> str:
    """Return the signed path and query of a call step."""
    url = urlsplit(call_address("http://localhost:8000", step, secret, **about))
    return f"{url.path}?{url.query}"


async def provider(
    client: AsyncClient,
    path: str,
    reported: dict[str, Any],
    *,
    key: str = SECRET,
    signed: dict[str, Any] | None = None,
    age: int = 0,
) -> Response:
    """Post a signed Vonage request. If given, `signed` is signed instead of the actual body."""
    body = json.dumps(signed or reported).encode()
    claims = {
        "iat": int(clock.now().timestamp()) - age,
        "payload_hash": hashlib.sha256(body).hexdigest(),
    }
    headers = {"Authorization": f"Bearer {jwt.encode(claims, jwt.Key.load(key, 'HS256'))}"}
    return await client.post(path, content=json.dumps(reported), headers=headers)


async def test_alarm_is_played_and_pressing_1_acknowledges(
    client: AsyncClient, gateway: Gateway
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    received = await provider(client, address("announce", ref=kept.reference, more=2), PRESSED)
    talk, listen = received.json()
    assert "Kritisk hendelse. Eksempelveien 14." in talk["text"]
    assert "to meldinger til" in talk["text"]
    assert (talk["language"], talk["bargeIn"]) == ("nb-NO", True)
    (answer_to,) = listen["eventUrl"]
    path = answer_to.removeprefix("http://localhost:8000")

    again = await provider(client, path, {**PRESSED, "dtmf": {"digits": "7"}})
    assert again.json()[0]["text"].startswith("Den tasten virker ikke her.")
    assert gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") is None
    thanks = await provider(client, path, PRESSED)
    said = "Takk. Du har tatt hendelsen. Se etter flere meldinger i portalen."
    assert thanks.json() == [{"action": "talk", "text": said, "language": "nb-NO"}]
    marked = gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") or {}
    assert marked["phone"] == "+4799900001"


async def test_no_keypress_ends_the_call_silently(client: AsyncClient) -> None:
    silent = {**PRESSED, "dtmf": {"digits": "", "timed_out": True}}
    answer = await provider(client, address("ack", ref="A-222222"), silent)
    assert answer.status_code == 204


async def test_forged_altered_or_expired_keypress_is_refused(
    client: AsyncClient, gateway: Gateway
) -> None:
    kept = await gateway.part(EmergencyLane).take_in(FACTS, "key", "192.0.2.1")
    ack = address("ack", ref=kept.reference)
    another_call = address("ack", ref="A-222222")
    refused = [
        await provider(client, ack, PRESSED, key="another-secret-that-is-as-long-as-ours"),
        await provider(client, ack, PRESSED, signed={**PRESSED, "dtmf": {"digits": "2"}}),
        await provider(client, ack, PRESSED, age=301),
        await provider(client, another_call.replace("A-222222", kept.reference), PRESSED),
        await provider(client, ack.replace("&proof=", "&prove="), PRESSED),
        await client.post(ack, json=PRESSED),
    ]
    assert {answer.status_code for answer in refused} == {403}
    assert gateway.part(EmergencyLane).spool.marked(kept.reference, "acked") is None


@pytest.mark.parametrize(
    ("path", "told", "recorded"),
    [
        (
            "/hooks/vonage/status",
            {
                "message_uuid": "u1",
                "client_ref": "d1",
                "status": "undeliverable",
                "error": {"title": "1310"},
            },
            {"status": "undeliverable", "error": "1310"},
        ),
        (address("event", delivery="d1"), {"uuid": "u1", "status": "busy"}, {"status": "busy"}),
    ],
)
async def test_a_status_is_recorded(
    client: AsyncClient, bus: Bus, path: str, told: dict[str, Any], recorded: dict[str, str]
) -> None:
    assert (await provider(client, path, told)).status_code == 503
    bus.answer(RecordDeliveryStatus, Nothing())
    assert (await provider(client, path, told)).status_code == 200
    expected = RecordDeliveryStatus(provider_id="u1", delivery_id="d1", **recorded)
    assert bus.of(RecordDeliveryStatus)[-1].request == expected


async def test_sms_reply_1_is_answered_by_notify(client: AsyncClient, bus: Bus) -> None:
    reported = {"message_uuid": "u1", "from": "4799900001", "text": "1"}
    assert (await provider(client, "/hooks/vonage/sms", reported)).status_code == 503
    bus.answer(AcknowledgeByText, TextAnswer(outcome="taken", said="Takk."))
    assert (await provider(client, "/hooks/vonage/sms", reported)).status_code == 200
    assert (
        await provider(client, "/hooks/vonage/sms", {**reported, "text": "Hei"})
    ).status_code == 200
    requested = [call.request for call in bus.of(AcknowledgeByText)]
    assert {(each.phone, each.answer) for each in requested} == {("+4799900001", True)}
    assert [each.is_one for each in requested] == [True, True, False]


async def test_webhooks_are_refused_when_vonage_is_not_configured(
    client: AsyncClient, gateway: Gateway
) -> None:
    gateway.settings = gateway.settings.model_copy(update={"vonage": VonageSignature()})
    assert (await provider(client, "/hooks/vonage/sms", {"text": "1"})).status_code == 403


async def test_completed_after_an_unanswered_call_is_not_a_delivery(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(RecordDeliveryStatus, Nothing())
    for event in (
        {"uuid": "u1", "status": "timeout"},
        {"uuid": "u1", "status": "completed", "duration": "0"},
        {"uuid": "u2", "status": "completed", "duration": "12"},
    ):
        assert (await provider(client, address("event", delivery="d1"), event)).is_success
    recorded = [each.request for each in bus.of(RecordDeliveryStatus)]
    assert [(each.provider_id, each.status) for each in recorded] == [
        ("u1", "timeout"),
        ("u2", "completed"),
    ]


async def test_a_status_is_accepted_for_as_long_as_it_is_retried(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(RecordDeliveryStatus, Nothing())
    status = {"message_uuid": "u1", "status": "delivered"}
    for hours, expected in ((24, 200), (26, 403)):
        answer = await provider(client, "/hooks/vonage/status", status, age=hours * 3600)
        assert answer.status_code == expected


async def test_sms_reply_1_retried_hours_later_accepts_no_incident(
    client: AsyncClient, bus: Bus
) -> None:
    sent_at = clock.now() - timedelta(hours=2)
    sms = {"message_uuid": "u1", "from": "4799900001", "text": "1", "timestamp": str(sent_at)}
    assert (await provider(client, "/hooks/vonage/sms", sms)).status_code == 200
    assert bus.of(AcknowledgeByText) == []


async def test_a_call_status_may_be_retried_for_a_day(client, bus):
    bus.answer(RecordDeliveryStatus, Nothing())
    late = await provider(
        client, address("event"), {"uuid": PRESSED["uuid"], "status": "ringing"}, age=86_400
    )
    assert late.is_success


async def test_stopp_unsubscribes_the_sender(client, bus):
    bus.answer(EndSubscriptionsByText, TextAnswer(outcome="not_on_call"))
    reported = {"message_uuid": "u1", "from": "4799900050", "text": "Stopp"}
    assert (await provider(client, "/hooks/vonage/sms", reported)).status_code == 200
    assert [call.request.phone for call in bus.of(EndSubscriptionsByText)] == ["+4799900050"]
