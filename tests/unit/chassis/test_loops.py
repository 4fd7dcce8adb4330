"""Worker loops that share a table: one polls while the others sleep until woken."""

from __future__ import annotations

from collections.abc import Iterator

import eventlet
import pytest
from eventlet.semaphore import Semaphore

from services.chassis import clock
from services.chassis.transport import traffic
from services.chassis.transport.loops import Loop, Pool
from services.chassis.wake import Drained

EVERY = 0.02
LONGEST_SECONDS = 20


def idle_loops(pool: Pool) -> list[Loop]:
    """Create three idle loops, of which the first is the poller."""
    loops = [Loop("at-rest", EVERY, lambda: 0, pool) for _ in range(3)]
    assert [pool.join(loop) for loop in loops] == [True, False, False]
    return loops


def interrupted(loops: list[Loop]) -> list[bool]:
    """Return for each loop whether it was woken."""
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


def test_first_loop_to_become_idle_is_the_poller() -> None:
    pool = Pool()
    loops = idle_loops(pool)
    for loop in loops:
        pool.leave(loop)
    assert [pool.join(loop) for loop in (loops[1], loops[0])] == [True, False]


@pytest.mark.parametrize(("found", "polls"), [(1, 2), (Drained(1), 1)])
def test_loop_polls_again_unless_its_worker_drained_the_queue(found: int, polls: int) -> None:
    results = [found, 0]
    loop = Loop("draining", LONGEST_SECONDS, lambda: results.pop(0))
    thread = eventlet.spawn(loop.run)
    while not loop.is_idle:
        eventlet.sleep(0)
    loop.stop()
    thread.wait()
    assert 2 - len(results) == polls


class Crew:
    """Three loops in one pool, each blocking on its job until released."""

    def __init__(self) -> None:
        self.waiting = 0
        self.taken, self.let_go = Semaphore(0), Semaphore(0)
        pool = Pool()
        self.loops = [Loop("crew", EVERY, self.once, pool) for _ in range(3)]
        self.threads = [eventlet.spawn(loop.run) for loop in self.loops]

    def once(self) -> int:
        """Take one job, if there is any, and block until released."""
        if not self.waiting:
            return 0
        self.waiting -= 1
        self.taken.release()
        self.let_go.acquire()
        return 1

    def stop(self) -> None:
        """Stop all the loops."""
        for loop in self.loops:
            loop.stop()
            self.let_go.release()
        for thread in self.threads:
            thread.wait()


@pytest.fixture
def crew() -> Iterator[Crew]:
    """Provide running loops, with a timeout that fails a blocked test."""
    made = Crew()
    with eventlet.Timeout(LONGEST_SECONDS):
        yield made
        made.stop()


def test_polling_alone_puts_every_loop_to_work(crew: Crew) -> None:
    for _ in crew.loops:
        crew.waiting = 1
        crew.taken.acquire()
    crew.waiting = 1
    crew.let_go.release()
    crew.taken.acquire()
    assert crew.waiting == 0


def test_paced_loop_sleeps_between_rounds_despite_a_backlog() -> None:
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
def test_yielding_loop_waits_a_bounded_time_for_a_pause_in_calls(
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
