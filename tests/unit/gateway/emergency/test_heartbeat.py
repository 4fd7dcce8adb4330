"""The external monitor is pinged only while every stage of emergency handling is on time."""

from __future__ import annotations

import os
from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
import requests

from gateway.emergency import heartbeat
from gateway.emergency.heartbeat import Heartbeat
from gateway.emergency.spool import Spool
from services.chassis import clock
from services.notify.contract.operations.watching import CheckWatch, WatchState
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.on_call import VOUCHED
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import FACTS, lane_for

pytestmark = pytest.mark.anyio
WATCHER = "https://hc-ping.example/made-up"


@pytest.fixture
def told(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Mock the HTTP request to the external monitor."""
    ask = Mock(return_value=Mock(ok=True))
    monkeypatch.setattr(heartbeat.requests, "get", ask)
    return ask


async def test_heartbeat_stops_while_any_stage_is_a_minute_late(
    bus: Bus, told: Mock, tmp_path: Path
) -> None:
    lane, vouched = lane_for(Spool(tmp_path / "spool"), bus), tmp_path / VOUCHED
    beating = Heartbeat(WATCHER, lane.drain, bus, tmp_path)  # type: ignore[arg-type]  # fake RPC client
    assert await beating.late() == ["lifeline", "notify"]
    await beating.beat()
    told.assert_not_called()

    vouched.touch()
    bus.answer(CheckWatch, WatchState(late=["incidents"]))
    assert await beating.late() == ["incidents"]
    bus.answer(CheckWatch, WatchState(late=[]))
    await beating.beat()
    told.assert_called_once()
    assert told.call_args.args == (WATCHER,)

    lane.drain.add(EmergencyReport(reference="A-333333", reported_at=clock.now(), **FACTS))
    assert await beating.late() == [], "one that has just come is not late"
    minute_ago = clock.now() - timedelta(seconds=61)
    lane.drain.add(EmergencyReport(reference="A-222222", reported_at=minute_ago, **FACTS))
    os.utime(vouched, (minute_ago.timestamp(), minute_ago.timestamp()))
    assert await beating.late() == ["spool", "lifeline"]


async def test_unreachable_monitor_raises_no_error(bus: Bus, told: Mock, tmp_path: Path) -> None:
    told.side_effect = requests.ConnectionError
    (tmp_path / VOUCHED).touch()
    bus.answer(CheckWatch, WatchState(late=[]))
    drain = lane_for(Spool(tmp_path / "spool"), bus).drain
    await Heartbeat(WATCHER, drain, bus, tmp_path).beat()  # type: ignore[arg-type]  # fake RPC client


async def test_heartbeat_is_disabled_without_a_url(bus: Bus, told: Mock, tmp_path: Path) -> None:
    drain = lane_for(Spool(tmp_path / "spool"), bus).drain
    await Heartbeat("", drain, bus, tmp_path).run()  # type: ignore[arg-type]  # fake RPC client
    assert bus.asked == []
    told.assert_not_called()
