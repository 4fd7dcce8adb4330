"""The lifeline (the fallback pager) is healthy only while no report is overdue for a call."""

from __future__ import annotations

import os
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from services.chassis import clock
from services.notify.contract.types.on_call import VOUCHED
from services.notify.lifeline.spool import Spool
from services.notify.lifeline.watch import Watch
from tests.unit.notify.lifeline.test_lifeline_disk import REPORT, put


@pytest.mark.parametrize(
    ("age", "source_count", "vouches"), [(60, 1, True), (64, 1, False), (140, 9, True)]
)
def test_heartbeat_stops_when_a_report_is_a_minute_late(
    tmp_path: Path, age: int, source_count: int, vouches: bool
) -> None:
    reported_at = clock.now() - timedelta(seconds=age)
    report = REPORT.model_copy(update={"reported_at": reported_at, "source_count": source_count})
    put(tmp_path, "A-7K3M9Q.json", report.model_dump_json())
    watch = Watch(Spool(tmp_path), Mock(ring=Mock(return_value=False)), tmp_path / "lifeline")
    watch.look()
    assert (tmp_path / "lifeline" / VOUCHED).exists() == vouches


def test_orphaned_markers_are_purged_after_eight_days(tmp_path: Path) -> None:
    for name, days in (("A-222222.rung", 7), ("A-333333.rung", 9)):
        put(tmp_path, name)
        written = (clock.now() - timedelta(days=days)).timestamp()
        os.utime(tmp_path / name, (written, written))
    Watch(Spool(tmp_path), Mock(), tmp_path / "lifeline").look()
    assert [file.name for file in tmp_path.glob("*.rung")] == ["A-222222.rung"]


def test_readiness_fails_five_seconds_after_the_last_scan(tmp_path, monkeypatch) -> None:
    monotonic = Mock(return_value=0)
    monkeypatch.setattr(clock, "monotonic", monotonic)
    watch = Watch(Spool(tmp_path), Mock(), tmp_path / "lifeline")
    monotonic.return_value = 5
    watch.ensure_awake()
    monotonic.return_value = 6
    with pytest.raises(TimeoutError):
        watch.ensure_awake()
    watch.look()
    watch.ensure_awake()


def test_report_is_called_about_again_only_when_the_last_attempt_has_ended(tmp_path, monkeypatch):
    attempt: Future[None] = Future()
    submit = Mock(return_value=attempt)
    monkeypatch.setattr(ThreadPoolExecutor, "submit", submit)
    put(tmp_path, "A-7K3M9Q.json", REPORT.model_dump_json())
    watch = Watch(Spool(tmp_path), Mock(), tmp_path / "lifeline")
    watch.look()
    watch.look()
    assert submit.call_count == 1
    attempt.set_result(None)
    watch.look()
    assert submit.call_count == 2
