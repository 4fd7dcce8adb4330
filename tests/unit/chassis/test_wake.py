"""Only as many workers are woken as there are jobs, because each one queries the database."""

from __future__ import annotations

import os

import pytest

from services.chassis import clock
from services.chassis.wake import hold, on_wake, seconds_held, wake, wake_later
from tests.support import seeded
from tests.support.waiting import Worker


def registered(*workers: Worker) -> str:
    """Register the workers and return their wake-up name."""
    name = f"{os.getpid()}-{seeded.word()}"
    for worker in workers:
        on_wake(name, worker)
    return name


@pytest.mark.parametrize(
    ("busy", "wanted", "woken"),
    [
        ([False, False, False], 1, [True, False, False]),
        ([True, False, False], 1, [False, True, False]),
        ([True, False, False], 2, [False, True, True]),
        ([True, False, False], 3, [True, True, True]),
        ([True, True, True], 1, [True, True, True]),
    ],
)
def test_idle_workers_are_woken_and_all_when_too_few_are_idle(
    busy: list[bool], wanted: int, woken: list[bool]
) -> None:
    workers = [Worker(busy=each) for each in busy]
    wake(registered(*workers), wanted)
    assert [worker.woken.is_set() for worker in workers] == woken


def test_wake_later_wakes_one_worker_after_the_delay() -> None:
    first, second = Worker(), Worker()
    wake_later(registered(first, second), 0.05)
    assert first.is_idle
    assert first.woken.wait(10)
    assert second.is_idle


def test_a_worker_is_held_for_at_most_a_tenth_of_the_time(monkeypatch) -> None:
    name, held = registered(), []
    for tick in range(20):
        monkeypatch.setattr(clock, "monotonic", lambda now=tick: now)
        hold(name, seconds=1)
        held.append(seconds_held(name))

    assert held == [1, *[0] * 9] * 2
