"""Gateways on the real broker, with the gateway's broker permissions."""

from __future__ import annotations

import asyncio
import json
from datetime import UTC, datetime
from pathlib import Path

import pika
import pytest
from pika.exceptions import ChannelClosedByBroker

from deploy.local.description import Description
from gateway.platform.limits.caller_rates import CallerRates
from gateway.platform.limits.shared_rates import SharedRates
from gateway.platform.refusals import TooManyRequests
from gateway.platform.rpc import CallFailed, Services, watchdog
from gateway.platform.rpc.services import EXCHANGE
from gateway.settings import GatewaySettings
from services.chassis import private_queue
from services.chassis.messages import Envelope
from services.chassis.settings import ProcessSettings
from services.documents.contract.operations import Canary
from tests.support import seeded
from tests.support.waiting import until

LONGEST_WAIT = 10.0


def broker_of(testbed: Description, process: str) -> str:
    """Return the process's own AMQP URI, including its credentials."""
    environments = json.loads(Path(testbed.environment_file).read_text())
    return str(environments[process]["AMQP_URI"])


def test_two_gateways_share_rate_limits(testbed: Description) -> None:
    settings = GatewaySettings(environment="sandbox", strangers_writes_a_minute=60)

    async def spend_at_one_and_ask_at_the_other() -> None:
        gateways = [Services(broker_of(testbed, "gateway")) for _ in range(2)]
        rates = [CallerRates(settings) for _ in gateways]
        shared = [SharedRates(*pair) for pair in zip(rates, gateways, strict=True)]
        for gateway in gateways:
            await gateway.start()
        try:
            for _ in range(60):
                rates[0].count_anonymous("198.51.100.66", writes=True)
            rates[1].count_anonymous("198.51.100.66", writes=True)
            shared[0].broadcast()
            async with asyncio.timeout(LONGEST_WAIT):
                while has_room(rates[1], "198.51.100.66"):
                    await asyncio.sleep(0.02)
            assert has_room(rates[1], "203.0.113.5")
        finally:
            for gateway in gateways:
                await gateway.stop()

    asyncio.run(spend_at_one_and_ask_at_the_other())


def has_room(rates: CallerRates, address: str) -> bool:
    """Return whether the rate limit allows another write from the address."""
    try:
        rates.by_name["writes"].ensure_room(address)
    except TooManyRequests:
        return False
    return True


def test_every_gateway_receives_an_event_unless_its_publisher_is_wrong(
    testbed: Description,
) -> None:
    """Otherwise a compromised documents service could end any user's session."""

    def told(event: str, source: str) -> Envelope:
        return Envelope(
            id=seeded.identifier(),
            type=event,
            source=source,
            utility="fjordby",
            aggregate="a",
            sequence=1,
            at=datetime.now(UTC),
            actor={},
            trace="",
            data={"session_id": "somebody's"},
        )

    forged = [told("session_ended.v1", "identity"), told("session_ended.v1", "documents")]
    genuine = told("document_accepted.v1", "documents")

    async def listen() -> list[str]:
        gateways = [Services(broker_of(testbed, "gateway")) for _ in range(2)]
        received: list[str] = []
        for gateway in gateways:
            gateway.events(lambda envelope: received.append(envelope.id))
            await gateway.start()
        try:
            await asyncio.to_thread(publish, [*forged, genuine])
            async with asyncio.timeout(LONGEST_WAIT):
                while received.count(genuine.id) < len(gateways):
                    await asyncio.sleep(0.02)
        finally:
            for gateway in gateways:
                await gateway.stop()
        return received

    def publish(envelopes: list[Envelope]) -> None:
        with pika.BlockingConnection(pika.URLParameters(broker_of(testbed, "documents"))) as theirs:
            channel = theirs.channel()
            for envelope in envelopes:
                body = envelope.model_dump_json().encode()
                channel.basic_publish("documents.events", envelope.type, body)

    received = asyncio.run(listen())
    assert not {envelope.id for envelope in forged} & set(received)


def test_a_gateway_whose_reply_queue_has_lost_its_binding_reconnects(
    testbed: Description, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(watchdog, "SILENCE_SECONDS", 0.2)
    monkeypatch.setattr(watchdog, "CHECK_SECONDS", 0.05)

    async def call_without_a_binding() -> tuple[str, str]:
        gateway = Services(broker_of(testbed, "gateway"))
        await gateway.start()
        try:
            first = gateway._reply_to
            # Only the queue's own connection may unbind an exclusive queue.
            await gateway._calls.call("queue_unbind", first, EXCHANGE, first)
            async with asyncio.timeout(LONGEST_WAIT):
                while not await is_answered(gateway):
                    await asyncio.sleep(0.05)
            return first, gateway._reply_to
        finally:
            await gateway.stop()

    first, second = asyncio.run(call_without_a_binding())
    assert first != second


async def is_answered(gateway: Services) -> bool:
    try:
        await gateway.call(Canary())
    except CallFailed:
        return False
    return True


def test_in_a_cluster_a_gateway_subscribes_through_one_quorum_queue(
    testbed: Description, monkeypatch: pytest.MonkeyPatch
) -> None:
    """An exclusive queue on an unreachable node would make the broker reject every event."""
    monkeypatch.setattr(private_queue, "settings", lambda: ProcessSettings(broker_clustered=True))

    async def subscribe_twice() -> set[str]:
        gateway, names = Services(broker_of(testbed, "gateway")), set()
        for _ in range(2):
            await gateway.start()
            await asyncio.to_thread(until, lambda: gateway.connected)
            names.add(gateway._subscription._name)
            await gateway.stop()
        return names

    [name] = asyncio.run(subscribe_twice())
    with pika.BlockingConnection(pika.URLParameters(testbed.amqp_admin)) as admin:
        declaration = private_queue.PrivateQueue("").declaration() | {"queue": name}
        declaration["arguments"]["x-queue-type"] = "classic"
        with pytest.raises(ChannelClosedByBroker, match="quorum"):
            admin.channel().queue_declare(**declaration)
        admin.channel().queue_delete(name)
