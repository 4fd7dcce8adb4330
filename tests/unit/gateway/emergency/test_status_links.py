"""The request for a reporter's status link, on which no report depends."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import pytest

from gateway.emergency.receipt import secret_of
from gateway.emergency.spool import Spool
from gateway.emergency.status_links import StatusLinks
from services.chassis import clock
from services.notify.contract.operations.reporting import ReportEmergency, SendStatusLink
from services.notify.contract.types.emergencies import EmergencyReport
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import ADDRESS, FACTS, incident, lane_for

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(("reporter", "links"), [({"phone": "+4790000077"}, 1), ({}, 0)])
async def test_a_report_is_settled_although_its_link_cannot_be_sent(
    tmp_path: Path, bus: Bus, reporter: dict[str, Any], links: int
) -> None:
    lane = lane_for(Spool(tmp_path / "spool"), bus)
    reference = (await lane.take_in({**FACTS, "reporter": reporter}, "key", ADDRESS)).reference
    bus.answer(ReportEmergency, incident(reference))
    for _round in range(2):
        await lane.drain.round()
        await asyncio.sleep(0)
    assert lane.spool.is_settled(reference)
    expected = SendStatusLink(reference=reference, secret=secret_of(reference))
    assert [call.request for call in bus.of(SendStatusLink)] == [expected] * links


@pytest.mark.parametrize(
    ("facts", "links"),
    [({"source_count": 9}, 1), ({"source_count": 10}, 0), ({"unwritten": True}, 0)],
)
async def test_floods_and_phone_calls_get_no_link(bus, facts, links):
    facts = FACTS | facts | {"reporter": {"phone": "+4790000077"}}
    StatusLinks(bus).request(
        EmergencyReport(reference="A-222222", reported_at=clock.now(), **facts)
    )
    await asyncio.sleep(0)
    assert len(bus.of(SendStatusLink)) == links
