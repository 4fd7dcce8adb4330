"""A periodic task runs in one replica at a time."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from services.chassis.db.work import Work
from services.chassis.transport.loops import sweep_once
from services.chassis.transport.specs import SweepSpec

pytestmark = pytest.mark.usefixtures("database")


def in_other_replica(spec: SweepSpec) -> int:
    """Run the task on another database connection, and return its count."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(sweep_once, spec, "notify").result(timeout=10)


def test_task_is_skipped_only_while_another_replica_runs_it() -> None:
    def send_reminders(_work: Work) -> int:
        return 1

    def purge(_work: Work) -> int:
        return 1

    same, different = SweepSpec(send_reminders, every=1), SweepSpec(purge, every=1)

    def crash_midway(_work: Work) -> int:
        assert (in_other_replica(same), in_other_replica(different)) == (0, 1)
        raise ConnectionError

    crash_midway.__name__ = same.name
    with pytest.raises(ConnectionError):
        sweep_once(SweepSpec(crash_midway, every=1), "notify")
    assert in_other_replica(same) == 1
