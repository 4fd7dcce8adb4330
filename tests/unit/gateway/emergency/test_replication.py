"""Gateways replicate their spools, so a report survives the loss of the one that accepted it."""

from __future__ import annotations

import asyncio
import os
import shutil
from datetime import UTC, timedelta
from typing import Any

import pytest
from prometheus_client import REGISTRY

from gateway.emergency.receipt import secret_of
from gateway.emergency.replication import replicator
from gateway.emergency.replication.copies import Copies
from gateway.emergency.spool import RETENTION, Spool
from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.notify.contract.operations.reporting import FollowReport, ReportEmergency
from services.notify.contract.types.emergencies import ReportProgress
from tests.unit.gateway.emergency.replicas import Replica, start, until
from tests.unit.gateway.emergency.test_emergencies import ADDRESS, FACTS, incident, lane_for

pytestmark = pytest.mark.anyio
PHONE = "+4799900001"


def unreplicated() -> float:
    return REGISTRY.get_sample_value("spool_unreplicated_total") or 0


@pytest.fixture
def no_catch_up(monkeypatch: pytest.MonkeyPatch) -> None:
    """Turn anti-entropy off, leaving only the copies that a request waits for."""
    monkeypatch.setattr(Copies, "wanted", lambda _self, _offers: [])


@pytest.mark.usefixtures("no_catch_up")
async def test_report_is_on_a_peer_before_it_is_confirmed(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first, second)
    before = unreplicated()
    report = await first.take_in()
    assert second.spool.report(report.reference) == report
    assert unreplicated() == before


async def test_lone_gateway_accepts_and_peers_catch_up(replicas: list[Replica]) -> None:
    first, second, third = replicas
    await start(first)
    before = unreplicated()
    report = await first.take_in()
    assert unreplicated() == before + 1
    first.spool.mark(report.reference, "rung", at=clock.now().isoformat())
    await second.start()
    await until(lambda: second.files == first.files)
    await first.stop()
    await third.start()
    await until(lambda: third.files == first.files)
    assert third.spool.report(report.reference) == report


async def test_hung_peer_does_not_block_a_report(
    replicas: list[Replica], monkeypatch: pytest.MonkeyPatch
) -> None:
    first, second, _missing = replicas
    await start(first, second)
    resumed, merge = asyncio.Event(), second.lane.peers._merge

    async def hang(bundles: Any) -> None:
        await resumed.wait()
        await merge(bundles)

    monkeypatch.setattr(second.lane.peers, "_merge", hang)
    monkeypatch.setattr(replicator, "MAX_WAIT_SECONDS", 0.05)
    report = await first.take_in()
    assert (first.files, second.files) == ({f"{report.reference}.json"}, set())
    resumed.set()
    await until(lambda: second.files == first.files)


async def test_replica_with_a_new_volume_is_refilled(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first, second)
    for number in range(25):
        await first.take_in(f"key-{number}")
    await second.stop()
    shutil.rmtree(second.spool.folder)
    await second.start()
    await until(lambda: len(second.files) == 25)


async def test_peer_forwards_the_report_of_a_lost_gateway(replicas: list[Replica]) -> None:
    first, second, third = replicas
    await start(*replicas)
    second.bus.answer(ReportEmergency, incident("A-7K3M9Q"))
    report = await first.take_in()
    await first.stop()
    await until(lambda: third.spool.is_settled(report.reference))
    assert second.spool.is_settled(report.reference)


async def test_report_that_a_peer_has_delivered_counts_as_forwarded(
    replicas: list[Replica], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refuse(*_request: object, **_options: object) -> None:
        raise RemoteRefusal("KeyReused", "conflict")

    first = replicas[0]
    monkeypatch.setattr(first.bus, "call", refuse)
    await start(first)
    report = await first.take_in()
    await until(lambda: first.spool.is_settled(report.reference))


async def test_retry_at_another_gateway_is_the_same_report(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first, second)
    assert await first.take_in() == await second.take_in()


@pytest.mark.parametrize("known_to", ["spool", "notify", "nobody"])
async def test_retry_at_another_gateway_after_midnight_is_the_same_report(
    replicas: list[Replica], monkeypatch: pytest.MonkeyPatch, known_to: str
) -> None:
    """If only the failed gateway has the report, the retry is the one that raises the alarm."""
    first, second, _missing = replicas
    at = clock.now().astimezone(UTC).replace(hour=23, minute=59, second=59)
    monkeypatch.setattr(clock, "now", lambda: at)
    await start(*([first, second] if known_to == "spool" else [first]))
    report = await first.take_in()
    await first.stop()
    if known_to != "spool":
        await start(second)
    if known_to == "notify":
        stored = ReportProgress(reported_at=at, acknowledged_at=None, resolved_at=None)
        second.bus.answer(FollowReport, stored.model_copy(update={"utility": report.utility}))
    at += timedelta(seconds=2)

    retry = await second.take_in()

    assert (retry.reference == report.reference) == (known_to != "nobody")
    assert list(second.spool.references()) == [retry.reference]


async def test_different_reports_under_one_reference_both_survive(
    replicas: list[Replica], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("gateway.emergency.lane.reference_for", lambda _: "A-7K3M9Q")
    first, second, _missing = replicas
    for replica, description in ((first, "Lekkasje"), (second, "Kloakk")):
        await start(replica)
        await replica.take_in(description=description)
        await replica.stop()
    await start(first, second)

    def descriptions(replica: Replica) -> set[str]:
        reports = map(replica.spool.report, replica.spool.references())
        return {report.description for report in reports if report}

    await until(lambda: descriptions(first) == descriptions(second) == {"Lekkasje", "Kloakk"})


@pytest.mark.usefixtures("no_catch_up")
async def test_callbacks_work_at_a_gateway_that_lacks_the_report(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first)
    spoken, followed, taken = [await first.take_in(key) for key in ("one", "two", "three")]
    await second.start()
    await until(lambda: first.lane.peers.peers and second.lane.peers.peers)
    assert second.files == set()
    assert await second.lane.report(spoken.reference) == spoken
    receipt = await second.lane.receipt(followed.reference, secret_of(followed.reference))
    assert receipt.reported_at == followed.reported_at
    at = clock.now()
    await second.lane.acknowledge(taken.reference, PHONE, at)
    assert first.spool.marked(taken.reference, "acked") == {"at": at.isoformat(), "phone": PHONE}


async def test_forwarded_recording_is_removed_everywhere(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first, second)
    reference = (await first.take_in()).reference
    await second.lane.spool_recording(reference, "https://provider.example/RE1")
    ((name, url),) = first.spool.recordings(reference).items()
    assert url == "https://provider.example/RE1"
    first.spool.remove_recording(name)
    await until(lambda: name not in second.files)
    assert first.spool.recordings(reference) == {}


async def test_copies_expire_with_the_original_and_do_not_return(
    replicas: list[Replica], monkeypatch: pytest.MonkeyPatch
) -> None:
    first, second, _missing = replicas
    await start(first)
    reference = (await first.take_in()).reference
    first.spool.mark(reference, "handed")
    written = (clock.now() - RETENTION + timedelta(hours=1)).timestamp()
    os.utime(first.spool.folder / f"{reference}.json", (written, written))
    await second.start()
    await until(lambda: second.files == first.files)
    await first.stop()
    await second.stop()
    bundles = Copies(first.spool).bundles([reference])
    assert len(bundles) == 1
    later = clock.now() + timedelta(hours=2)
    monkeypatch.setattr(clock, "now", lambda: later)
    second.spool.purge_settled(later - RETENTION)
    assert Copies(second.spool).merge(bundles) == []
    assert second.files == set()


async def test_a_recording_waits_for_a_report_that_may_be_on_a_peer(replicas):
    await replicas[0].start()
    lane = replicas[0].lane
    for reference, stored in (("A-222222", 1), ("other", 0)):
        await lane.spool_recording(reference, "https://calls.example/1")
        assert len(lane.spool.recordings(reference)) == stored


async def test_a_report_is_not_requested_twice_nor_sent_after_it_has_expired(
    tmp_path, bus, set_clock
):
    lane = lane_for(Spool(tmp_path / "spool"), bus)
    reference = (await lane.take_in(FACTS, "key", ADDRESS)).reference
    copies = Copies(lane.spool)
    copies.scan()
    assert (copies.wanted(copies.inventory), len(copies.bundles([reference]))) == ([], 1)
    set_clock(clock.now() + timedelta(days=8))
    assert copies.bundles([reference]) == []


def test_a_peers_addresses_do_not_replace_known_ones(settings):
    portals = PortalAddresses(settings)
    for phone in ("+4711111111", "+4722222222"):
        portals.adopt({"vestvik": {"duty_phone": phone}})
    assert portals.duty_phone("vestvik") == "+4711111111"


async def test_a_marker_without_its_report_is_no_reason_to_request_a_copy(tmp_path, bus):
    lane, peer = lane_for(Spool(tmp_path / "spool"), bus), Spool(tmp_path / "peer")
    reference = (await lane.take_in(FACTS, "key", ADDRESS)).reference
    ours, theirs = Copies(lane.spool), Copies(peer)
    for spool, copies in ((lane.spool, ours), (peer, theirs)):
        spool.mark(reference, "handed")
        copies.scan()
    assert (ours.wanted(theirs.inventory), theirs.wanted(ours.inventory)) == ([], [reference])
