"""Loops that take from one table: one polls, the others sleep until woken."""

from __future__ import annotations

from collections.abc import Iterator

import eventlet
import pytest
from eventlet.semaphore import Semaphore

from services.chassis import clock
from services.chassis.transport import traffic
from services.chassis.transport.loops import Loop, Pool

EVERY = 0.02
LONGEST_SECONDS = 20


def idle_loops(pool: Pool) -> list[Loop]:
    """Three loops that are idle; the first is the poller."""
    loops = [Loop("at-rest", EVERY, lambda: 0, pool) for _ in range(3)]
    assert [pool.join(loop) for loop in loops] == [True, False, False]
    return loops


def interrupted(loops: list[Loop]) -> list[bool]:
    """Which of them had its sleep interrupted."""
    return [loop._signal.ready() for loop in loops]


def test_the_poller_hands_over_when_it_goes_to_work() -> None:
    pool = Pool()
    loops = idle_loops(pool)
    pool.leave(loops[0])
    assert interrupted(loops) == [False, True, False]
    assert [pool.join(loop) for loop in loops] == [False, True, False]


def test_the_poller_stays_when_another_is_woken() -> None:
    pool = Pool()
    loops = idle_loops(pool)
    pool.leave(loops[2])
    assert interrupted(loops) == [False, False, False]
    assert pool.join(loops[2]) is False


def test_whoever_comes_back_first_polls_when_all_were_at_work() -> None:
    pool = Pool()
    loops = idle_loops(pool)
    for loop in loops:
        pool.leave(loop)
    assert [pool.join(loop) for loop in (loops[1], loops[0])] == [True, False]


class Crew:
    """Three loops of one pool, which hold on to what they take until let go."""

    def __init__(self) -> None:
        self.waiting = 0
        self.taken, self.let_go = Semaphore(0), Semaphore(0)
        pool = Pool()
        self.loops = [Loop("crew", EVERY, self.once, pool) for _ in range(3)]
        self.threads = [eventlet.spawn(loop.run) for loop in self.loops]

    def once(self) -> int:
        """A round."""
        if not self.waiting:
            return 0
        self.waiting -= 1
        self.taken.release()
        self.let_go.acquire()
        return 1

    def stop(self) -> None:
        """End all of them."""
        for loop in self.loops:
            loop.stop()
            self.let_go.release()
        for thread in self.threads:
            thread.wait()


@pytest.fixture
def crew() -> Iterator[Crew]:
    """At work; whoever waits for it in vain fails."""
    made = Crew()
    with eventlet.Timeout(LONGEST_SECONDS):
        yield made
        made.stop()


def test_by_the_clock_alone_each_of_them_comes_to_work(crew: Crew) -> None:
    for _ in crew.loops:
        crew.waiting = 1
        crew.taken.acquire()
    crew.waiting = 1
    crew.let_go.release()
    crew.taken.acquire()
    assert crew.waiting == 0


def test_a_loop_with_a_pace_rests_after_a_round_though_there_is_more_to_do() -> None:
    rounds: list[int] = []

    def once() -> int:
        rounds.append(1)
        return 1 if len(rounds) < 50 else 0

    loop = Loop("paced", 60, once, pace=60)
    thread = eventlet.spawn(loop.run)
    with eventlet.Timeout(LONGEST_SECONDS):
        while not loop.is_idle:
            eventlet.sleep(0)
    loop.stop()
    thread.wait()
    assert len(rounds) == 1


@pytest.mark.parametrize(("calls_end_at", "second_round_at"), [(0, 1), (2.5, 4), (100, 6)])
def test_a_loop_that_yields_waits_for_a_pause_in_the_calls_but_not_for_ever(
    monkeypatch: pytest.MonkeyPatch, calls_end_at: float, second_round_at: float
) -> None:
    now, rounds = [0.0], []

    def sleep(seconds: float) -> None:
        now[0] += seconds

    def once() -> int:
        rounds.append(now[0])
        if len(rounds) == 2:
            loop.stop()
        return 1

    loop = Loop("yielding", 60, once, pace=1, yields=5)
    monkeypatch.setattr(loop, "_sleep", sleep)
    monkeypatch.setattr(clock, "monotonic", lambda: now[0])
    monkeypatch.setattr(traffic, "seconds_since_call", lambda: max(0, now[0] - calls_end_at))
    loop.run()
    assert rounds == [0, second_round_at]
