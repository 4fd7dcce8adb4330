"""Password hashing runs off the event loop, two at a time, with at most 50 waiting."""

from __future__ import annotations

import threading
from collections.abc import Iterator

import pytest

from services.chassis import offload
from services.chassis.messages import Busy
from tests.support.waiting import until


@pytest.fixture(autouse=True)
def _fresh() -> Iterator[None]:
    before = offload._run, offload._slots
    offload.use(None, None)  # type: ignore[arg-type]  # as in a process without a loop
    yield
    offload.use(*before)


class Work:
    """A fake hashing job that blocks until released."""

    def __init__(self) -> None:
        self.go = threading.Event()
        self.at_once = self.most_at_once = 0
        self._counting = threading.Lock()
        self.said: list[str] = []

    def hash(self) -> None:
        with self._counting:
            self.at_once += 1
            self.most_at_once = max(self.most_at_once, self.at_once)
        self.go.wait(10)
        with self._counting:
            self.at_once -= 1

    def request(self) -> None:
        try:
            offload.outside(self.hash)
        except Busy as busy:
            self.said.append(f"come back in {busy.retry_after}")
        else:
            self.said.append("done")


def test_of_200_jobs_two_run_50_wait_and_the_rest_are_refused() -> None:
    work = Work()
    people = [threading.Thread(target=work.request) for _ in range(200)]
    for person in people:
        person.start()
    reported = 200 - offload.MAX_PENDING
    until(lambda: len(work.said) == reported, what="those too many told at once")
    assert work.at_once == offload.CONCURRENCY
    work.go.set()
    for person in people:
        person.join(10)
    assert work.most_at_once == offload.CONCURRENCY == 2
    assert work.said.count("done") == offload.MAX_PENDING
    assert work.said.count("come back in 2") == reported
