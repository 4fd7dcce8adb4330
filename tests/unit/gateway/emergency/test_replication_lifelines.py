"""Gateways rank their lifelines, and pass rosters and recent calls between them."""

from __future__ import annotations

import os
from contextlib import suppress

import pytest

from gateway.emergency.on_call import phones_on_call
from services.chassis import clock
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.contract.types.lifelines import STANDBY, Standby
from services.notify.contract.types.on_call import VOUCHED
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.replicas import Replicas
from tests.unit.gateway.emergency.replicas import Replica, start, until

pytestmark = pytest.mark.anyio
PHONE = "+4799900001"


def set_heartbeat(replica: Replica, seconds_from_now: float) -> None:
    file, at = replica.lifeline_dir / VOUCHED, clock.now().timestamp() + seconds_from_now
    file.touch()
    os.utime(file, (at, at))


def ranks(*replicas: Replica) -> list[int]:
    with suppress(FileNotFoundError):
        files = [(replica.lifeline_dir / STANDBY).read_bytes() for replica in replicas]
        return [Standby.model_validate_json(file).rank for file in files]
    return []


async def test_next_lifeline_moves_up_when_one_is_lost(replicas: list[Replica]) -> None:
    first, second, third = replicas
    for replica in replicas:
        set_heartbeat(replica, 3600)
    await start(*replicas)
    await until(lambda: ranks(*replicas) == [0, 1, 2])
    set_heartbeat(first, -60)
    await until(lambda: ranks(*replicas) == [2, 0, 1])
    await second.stop()
    await until(lambda: ranks(first, third) == [1, 0])


async def test_newest_roster_reaches_every_lifeline(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    lists = [OnCallList(replica.lifeline_dir, ()) for replica in (first, second)]
    lists[0].update(OnCallChanged(utility_id="fjordby", revision=2, phones=[PHONE]))
    lists[1].update(OnCallChanged(utility_id="fjordby", revision=1, phones=["+4799900002"]))
    await start(first, second)
    await until(lambda: all(each.phones("fjordby", clock.now()) == (PHONE,) for each in lists))
    assert phones_on_call(second.settings, "fjordby", clock.now()) == (PHONE,)


async def test_calls_count_towards_every_lifelines_limit(replicas: list[Replica]) -> None:
    first, second, _missing = replicas
    await start(first, second)
    await until(lambda: ranks(first, second))
    Replicas(first.lifeline_dir).publish("call", PHONE, "A-7K3M9Q")
    await until(lambda: Replicas(second.lifeline_dir).others(clock.now()).calls(PHONE))
    assert Replicas(first.lifeline_dir).others(clock.now()).calls(PHONE) == []


async def test_lifeline_acts_alone_once_replication_is_off(replicas: list[Replica]) -> None:
    replica = replicas[0]
    (replica.lifeline_dir / STANDBY).write_text("{}")
    replica.settings = replica.settings.model_copy(update={"peer_port": 0})
    await replica.start()
    assert not Replicas(replica.lifeline_dir).exist
