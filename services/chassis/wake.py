"""Wake the idle loops of this process at once; a lost wake-up only costs a polling interval."""

from collections import defaultdict
from threading import Timer
from typing import Protocol


class Worker(Protocol):
    """Polls for work, and sleeps when there is none."""

    @property
    def is_idle(self) -> bool:
        """Between two polls, and not woken yet."""

    def wake_up(self) -> None:
        """Poll now."""


_workers: defaultdict[str, list[Worker]] = defaultdict(list)


def on_wake(name: str, worker: Worker) -> None:
    """Register a worker for `wake(name)`; several may share one name."""
    _workers[name].append(worker)


def wake(name: str, wanted: int) -> None:
    """Wake as many of the workers of that name as there is new work for: each queries the database.

    When fewer are idle, all of them: a busy one then polls once more before it sleeps.
    """
    workers = _workers[name]
    idle = [worker for worker in workers if worker.is_idle]
    for worker in idle[:wanted] if len(idle) >= wanted else workers:
        worker.wake_up()


def wake_later(name: str, seconds: float) -> None:
    """Wake one worker of that name after so many seconds, sooner than it would poll."""
    timer = Timer(seconds, wake, (name, 1))
    timer.daemon = True
    timer.start()
