"""When the spool is scanned and purged, and which replies from notify settle a report."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.emergency.forwarding_queue import ForwardingQueue
from gateway.emergency.spool import Spool
from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.types.emergencies import EmergencyReport
from tests.unit.gateway.emergency.test_emergencies import ADDRESS, FACTS, incident, lane_for

pytestmark = pytest.mark.anyio


@pytest.fixture
def lane(tmp_path, bus):
    bus.answer(ReportEmergency, lambda asked: incident(asked.report.reference))
    return lane_for(Spool(tmp_path / "spool"), bus)


@pytest.mark.parametrize(("code", "is_settled"), [("KeyReused", True), ("InvalidRequest", False)])
async def test_a_refused_report_is_settled_only_if_a_peer_delivered_it(lane, bus, code, is_settled):
    bus.answer(ReportEmergency, RemoteRefusal(code, "invalid"))
    report = await lane.take_in(FACTS, "key", ADDRESS)
    await lane.drain.round()
    assert lane.spool.is_settled(report.reference) == is_settled


async def test_a_report_left_by_another_process_is_found_after_ten_seconds(lane, set_clock):
    set_clock(start := clock.now())
    await lane.drain.round()
    lane.spool.keep(EmergencyReport(reference="A-222222", reported_at=start, **FACTS))
    for seconds, waiting in ((9, ["A-222222"]), (10, [])):
        set_clock(start + timedelta(seconds=seconds))
        await lane.drain.round()
        assert lane.spool.unsettled() == waiting


async def test_expired_reports_are_purged_every_hour(lane, set_clock):
    report = await lane.take_in(FACTS, "key", ADDRESS)
    await lane.drain.round()
    for minutes, left in ((-30, [report.reference]), (29, [report.reference]), (30, [])):
        set_clock(report.reported_at + timedelta(days=7, minutes=minutes))
        await lane.drain.round()
        assert list(lane.spool.references()) == left


def test_a_scan_does_not_queue_a_report_twice():
    queue = ForwardingQueue()
    queue.add("A-222222", 1, clock.now())
    queue.failed(queue.next())
    queue.retry_deferred()
    assert [queue.next(), queue.next()] == ["A-222222", None]
