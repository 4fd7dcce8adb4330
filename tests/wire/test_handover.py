"""A call in progress survives a shutdown of its service and the loss of the caller's connection."""

from __future__ import annotations

import asyncio
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pika
import pytest

from gateway.platform.rpc import Services
from services.chassis.settings import ProcessSettings
from services.chassis.transport import declare, topology
from tests.support import seeded
from tests.support.waiting import until
from tests.wire.conftest import Probe
from tests.wire.services.probe.contract.operations import CountNotes, Hold
from tests.wire.test_calls import raw_channel


def test_sigterm_finishes_the_call_in_progress_without_redelivery(
    probe: Probe, tmp_path: Path
) -> None:
    gate = tmp_path / "gate"
    with ThreadPoolExecutor(1) as pool, raw_channel(probe) as channel:

        def queue() -> pika.spec.Queue.DeclareOk:
            return channel.queue_declare(topology.rpc_queue("probe"), passive=True).method

        call = pool.submit(probe.call, Hold(gate=str(gate)))
        until(gate.exists, what="the call's start")
        probe.terminate("service")
        try:
            until(lambda: queue().consumer_count == 0, what="the consumer's cancellation")
            readiness = probe.readiness("service")
        finally:
            gate.unlink()
            until(lambda: probe.has_died("service"), what="the exit")
            redelivered = queue().message_count
            probe.start("service")
        assert call.result().text == "released"
    assert (redelivered, readiness) == (0, {"draining": "yes"})


def test_repeated_sigterm_does_not_hang_the_shutdown(probe):
    def exits_after_another_signal():
        probe.terminate("service")
        return probe.has_died("service")

    try:
        until(exits_after_another_signal, what="the exit")
    finally:
        probe.kill("service")
        probe.start("service")


def test_call_is_sent_again_after_a_lost_connection_and_takes_effect_once(
    probe: Probe, tmp_path: Path
) -> None:
    gate = tmp_path / "gate"

    async def interrupted() -> str:
        services, reconnected = Services(probe.testbed.amqp_admin), asyncio.Event()
        await services.start()
        try:
            await asyncio.to_thread(until, lambda: services.connected)
            call = asyncio.create_task(services.call(Hold(gate=str(gate)), key=seeded.identifier()))
            await asyncio.to_thread(until, gate.exists)
            services.on_connect(reconnected.set)
            services._connection._transport._sock.shutdown(socket.SHUT_RDWR)
            await reconnected.wait()
            gate.unlink()
            return (await call).text
        finally:
            await services.stop()

    assert asyncio.run(interrupted()) == "released"
    assert probe.call(CountNotes(text=str(gate))).count == 1


def test_classic_queue_is_replaced_by_a_quorum_queue_in_a_cluster(
    probe: Probe, monkeypatch: pytest.MonkeyPatch
) -> None:
    name = f"rpc-{seeded.identifier()}"
    with raw_channel(probe) as channel:
        channel.queue_declare(name, durable=True)
        monkeypatch.setattr(declare, "settings", lambda: ProcessSettings(broker_clustered=True))
        declare.declare_transient_queue(channel, name, {})
        # The broker refuses a declaration that differs from the existing queue.
        channel.queue_declare(name, durable=True, arguments={"x-queue-type": "quorum"})
        channel.queue_delete(name)
