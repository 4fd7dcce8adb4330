"""RPC calls are transactional and idempotent, and malformed messages do no harm."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator
from contextlib import contextmanager

import pika
import pytest
from pika.adapters.blocking_connection import BlockingChannel

from gateway.platform.rpc import CallTimedOut, RemoteRefusal, Services
from services.chassis.messages.batch import Batch, BatchedQuery
from tests.support import seeded
from tests.support.waiting import until
from tests.wire.conftest import Probe
from tests.wire.services.probe.contract.operations import (
    CountEffects,
    CountNotes,
    Echo,
    Echoed,
    StaffOnly,
    WaitOn,
    WriteNote,
)


def refused(probe: Probe, request: object, **how: str) -> RemoteRefusal:
    """Make a call that must fail, and return its error."""
    with pytest.raises(RemoteRefusal) as caught:
        probe.call(request, **how)  # type: ignore[arg-type]  # any request
    return caught.value


def test_a_call_is_answered(probe: Probe) -> None:
    assert probe.call(Echo(text="vann")).text == "vann"


def test_each_query_of_a_batch_is_authorised_and_answered_on_its_own(probe: Probe) -> None:
    async def together() -> list[object]:
        services = Services(probe.testbed.amqp_admin)
        await services.start()
        how = {"token": probe.token("contractor"), "trace": "wire"}
        try:
            requested = (Echo(text="one\ntwo"), StaffOnly(), Echo(text="three"))
            calls = (services.call(request, **how) for request in requested)
            return await asyncio.gather(*calls, return_exceptions=True)
        finally:
            await services.stop()

    first, refusal, last = asyncio.run(together())
    assert (first, last) == (Echoed(text="one\ntwo"), Echoed(text="three"))
    assert isinstance(refusal, RemoteRefusal)
    assert refusal.code == "RoleMissing"


def test_a_batch_does_not_run_commands(probe: Probe) -> None:
    command = BatchedQuery(operation="write_note", body=WriteNote(text="batched").model_dump_json())
    with raw_channel(probe) as channel:
        name = f"reply.gateway.{seeded.identifier()}"
        channel.queue_declare(name, exclusive=True)
        channel.queue_bind(name, "nameko-rpc", name)
        headers = {"x-deadline": "99999999999", "x-key": seeded.identifier()}
        channel.basic_publish(
            "nameko-rpc",
            "probe.batch",
            Batch(queries=[command]).model_dump_json(),
            pika.BasicProperties(reply_to=name, correlation_id="1", headers=headers),
        )
        reply = until(lambda: channel.basic_get(name, auto_ack=True)[2], what="the refusal")
    assert json.loads(reply)["error"]["code"] == "NoSuchOperation"
    assert probe.call(CountNotes(text="batched")).count == 0


def test_a_note_is_written_and_its_event_has_one_effect(probe: Probe) -> None:
    probe.call(WriteNote(text="one"))
    until(lambda: probe.call(CountEffects(text="one")).count == 1, what="the effect")


def test_retry_with_the_same_key_and_body_is_idempotent(probe: Probe) -> None:
    key = seeded.identifier()
    first = probe.call(WriteNote(text="twice"), key=key)
    assert probe.call(WriteNote(text="twice"), key=key) == first
    assert probe.call(CountNotes(text="twice")).count == 1


def test_a_contractor_is_not_staff(probe: Probe) -> None:
    assert refused(probe, StaffOnly(), token=probe.token("contractor")).code == "RoleMissing"
    probe.call(StaffOnly(), token=probe.token("operator"))


def test_call_past_its_deadline_times_out_and_the_service_survives(
    probe: Probe,
) -> None:
    with pytest.raises(CallTimedOut):
        probe.call(WaitOn(sleep=1.6, mark="slow"))
    assert probe.call(Echo(text="still here")).text == "still here"


@contextmanager
def raw_channel(probe: Probe) -> Iterator[BlockingChannel]:
    """Yield a raw AMQP channel that bypasses the RPC client."""
    with pika.BlockingConnection(pika.URLParameters(probe.testbed.amqp_admin)) as connection:
        yield connection.channel()


GOOD_REPLY_TO = "reply.gateway." + "a1" * 16


@pytest.mark.parametrize(
    ("body", "properties"),
    [
        (b"{}", {}),
        (b"\xff\xfe", {"reply_to": GOOD_REPLY_TO, "correlation_id": "1"}),
        (b"{}", {"reply_to": "identity.canary", "correlation_id": "1"}),
        (b"{}", {"reply_to": GOOD_REPLY_TO, "headers": {"x-deadline": "soon"}}),
        (b'{"x": 1}', {"reply_to": GOOD_REPLY_TO, "headers": {"x-deadline": "9e9"}}),
        (b"x" * 3_000_000, {"reply_to": GOOD_REPLY_TO, "correlation_id": "1"}),
    ],
    ids=["nothing", "not-text", "foreign-reply", "no-deadline", "no-correlation", "large"],
)
def test_malformed_message_is_dropped_and_the_service_survives(
    probe: Probe, body: bytes, properties: dict[str, object]
) -> None:
    with raw_channel(probe) as channel:
        for operation in ("echo", "no_such_operation", "echo.deeper"):
            channel.basic_publish(
                "nameko-rpc", f"probe.{operation}", body, pika.BasicProperties(**properties)
            )
    assert probe.call(Echo(text="alive")).text == "alive"
    assert not probe.has_died("service")


def test_invalid_json_is_rejected_without_being_echoed_or_logged(probe: Probe) -> None:
    with raw_channel(probe) as channel:
        name = f"reply.gateway.{seeded.identifier()}"
        channel.queue_declare(name, exclusive=True)
        channel.queue_bind(name, "nameko-rpc", name)
        channel.basic_publish(
            "nameko-rpc",
            "probe.echo",
            b"marker-7f3a is not json",
            pika.BasicProperties(
                reply_to=name, correlation_id="1", headers={"x-deadline": "99999999999"}
            ),
        )
        reply = until(lambda: channel.basic_get(name, auto_ack=True)[2], what="the refusal")
    assert json.loads(reply)["error"]["code"] == "InvalidRequest"
    assert b"marker-7f3a" not in reply
    assert "marker-7f3a" not in probe.log()
