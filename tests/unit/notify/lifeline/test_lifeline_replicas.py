"""A lifeline leaves a report to those ranked before it, but only for a bounded time."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from services.chassis import clock
from services.chassis.transport.declare import LIFELINES_EXCHANGE
from services.notify.contract.types.lifelines import STANDBY, Contact, Standby
from services.notify.delivery.rules.call_limits import MAX_CALLS
from services.notify.lifeline.listener import EXCHANGE
from services.notify.lifeline.phone_use import PhoneUse
from services.notify.lifeline.policy import GRACE
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.spool import Spool
from services.notify.lifeline.watch import Watch
from tests.unit.notify.lifeline.test_lifeline_disk import AT, REPORT, put


@pytest.mark.parametrize(
    ("rank", "peers", "file_age", "marked_after", "calls_after"),
    [
        pytest.param(0, 2, 2, None, 0, id="first"),
        pytest.param(1, 2, 0, None, 4, id="second"),
        pytest.param(9, 9, 0, None, 12, id="last of many"),
        pytest.param(1, 2, 0, 2, None, id="the first has called"),
        pytest.param(0, 2, 3, None, 12, id="own gateway down"),
        pytest.param(1, 0, 60, None, 0, id="only gateway down"),
    ],
)
def test_lifeline_calls_in_its_turn(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    *,
    rank: int,
    peers: int,
    file_age: int,
    marked_after: int | None,
    calls_after: int | None,
) -> None:
    spool = tmp_path / "spool"
    spool.mkdir()
    put(spool, "A-7K3M9Q.json", REPORT.model_dump_json())
    watch, start = Watch(Spool(spool), Mock(), tmp_path), Mock()
    monkeypatch.setattr(watch, "_start", start)
    called = []
    for second in range(20):
        now = AT + GRACE + timedelta(seconds=second)
        monkeypatch.setattr(clock, "now", Mock(return_value=now))
        standby = Standby(at=now - timedelta(seconds=file_age), rank=rank, peers=peers, contacts=[])
        put(tmp_path, STANDBY, standby.model_dump_json())
        if second == marked_after:
            put(spool, "A-7K3M9Q.rung")
        watch.look()
        if start.called:
            called.append(second)
    assert min(called, default=None) == calls_after


def test_unreadable_rank_does_not_delay_a_call(tmp_path: Path) -> None:
    put(tmp_path, STANDBY, "{half")
    assert Replicas(tmp_path).others(AT).delay == timedelta(0)


def test_call_limit_includes_the_other_lifelines_calls() -> None:
    assert PhoneUse().may_call("+4799900001", 1, AT, [AT] * (MAX_CALLS - 1))
    assert not PhoneUse().may_call("+4799900001", 1, AT, [AT] * MAX_CALLS)


def test_replicas_bind_to_the_declared_exchange() -> None:
    assert EXCHANGE == LIFELINES_EXCHANGE


@pytest.mark.parametrize(
    ("age", "counted", "is_known"),
    [(-6, 0, False), (-5, 1, True), (69, 1, True), (70, 0, True), (119, 0, True), (120, 0, False)],
)
def test_other_lifelines_pages_count_for_70_seconds_and_are_known_for_two_minutes(
    tmp_path: Path, age: int, counted: int, is_known: bool
) -> None:
    phone, at = "+4799900001", AT - timedelta(seconds=age)
    contacts = [Contact(kind=kind, phone=phone, reference="A-1", at=at) for kind in ("call", "sms")]
    put(tmp_path, STANDBY, Standby(at=AT, rank=0, peers=1, contacts=contacts).model_dump_json())
    others = Replicas(tmp_path).others(AT)
    assert len(others.calls(phone)) == others.text_count(phone) == counted
    assert ("A-1" in others.texted(phone)) == is_known
