"""In-process wake-ups for idle background loops; a lost wake-up costs one polling interval."""

from collections import defaultdict
from threading import Timer
from typing import Protocol

from services.chassis import clock


class Worker(Protocol):
    """A background loop that polls for work and sleeps when there is none."""

    @property
    def is_idle(self) -> bool:
        """Whether the worker is sleeping and has not been woken."""

    def wake_up(self) -> None:
        """Make the worker poll immediately."""


class Drained(int):
    """The count that a worker returns if it knows that no more work is due, to skip a last poll."""


_workers: defaultdict[str, list[Worker]] = defaultdict(list)
_held_until: defaultdict[str, float] = defaultdict(lambda: float("-inf"))


def on_wake(name: str, worker: Worker) -> None:
    """Register a worker for `wake(name)`; several may share one name."""
    _workers[name].append(worker)


def wake(name: str, wanted: int) -> None:
    """Wake up to `wanted` idle workers of that name; no more, since each queries the database.

    If fewer are idle, all are woken, so that a busy worker polls once more before it sleeps.
    """
    workers = _workers[name]
    idle = [worker for worker in workers if worker.is_idle]
    for worker in idle[:wanted] if len(idle) >= wanted else workers:
        worker.wake_up()


def wake_later(name: str, seconds: float) -> None:
    """Wake one worker of that name after `seconds`, without waiting for its polling interval."""
    timer = Timer(seconds, wake, (name, 1))
    timer.daemon = True
    timer.start()


def hold(*names: str, seconds: float) -> None:
    """Let these workers wait before their next round, so that urgent work has the processor.

    A worker is held for at most a tenth of the time, however often this is called.
    """
    now = clock.monotonic()
    for name in names:
        if now >= _held_until[name] + 9 * seconds:
            _held_until[name] = now + seconds


def seconds_held(name: str) -> float:
    return max(0.0, _held_until[name] - clock.monotonic())
