"""A test client that injects a failure at each database write of a case action.

The nth write of the transaction fails, for increasing n, until the action succeeds. After each
failure the tables must be unchanged.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from sqlalchemy import text

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Request
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import SYSTEM
from tests.storage.cases.statements import observed

MAX_STATEMENTS = 60
WRITES = ("INSERT", "UPDATE", "DELETE")
TABLES = (
    '"case"',
    "case_history",
    "clock_interval",
    "letter",
    "letter_item",
    "draft_change",
    "audit",
    "outbox",
)
Story = Callable[..., None]
BROKEN: dict[str, set[str]] = {}
"""The actions into which each scenario injects failures, by scenario name."""


def breaks(*moves: str) -> Callable[[Story], Story]:
    """Declare a scenario's actions. The scenario fails unless it covers exactly these."""

    def remember(story: Story) -> Story:
        BROKEN[story.__name__] = {*moves}
        return story

    return remember


class Broken(Exception):
    """The injected failure."""


@contextmanager
def failing_at(number: int) -> Iterator[list[int]]:
    """Make write `number` fail, and yield a counter of the writes attempted."""
    seen = [0]

    def before(statement: str) -> None:
        if statement.lstrip().startswith(WRITES):
            seen[0] += 1
            if seen[0] == number:
                raise Broken

    with observed(before):
        yield seen


def everything(driver: Driver) -> list[Any]:
    """Return every row of the tables that a case action may change."""
    del driver
    with begin(SYSTEM) as work:
        return [
            sorted(map(repr, work.session.execute(text(f"SELECT * FROM {table}"))))  # noqa: S608 - the table is one of eight constants
            for table in TABLES
        ]


def moves_made() -> Counter[str]:
    """Count the case history entries per action."""
    with begin(SYSTEM) as work:
        return Counter(work.session.scalars(text("SELECT action FROM case_history")))


class FaultInjectingDriver(Driver):
    """A test client that fails each case action at every write, and records the actions covered."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        """Start with no actions covered."""
        super().__init__(monkeypatch)
        self.broken: set[str] = set()

    def request(self, request: Request[Any], actor: Actor | None = None) -> Any:
        """Send a request with injected failures, except when creating, saving or reading a case."""
        if request.operation() in {"create_case", "save_form", "get_case"}:
            return super().request(request, actor)
        return self.break_at_each(lambda: super(FaultInjectingDriver, self).request(request, actor))

    def run_task(self, name: str) -> int:
        """Run a periodic task with injected failures, to check that it is atomic."""
        handled: int = self.break_at_each(lambda: super(FaultInjectingDriver, self).run_task(name))
        return handled

    def break_at_each(self, move: Callable[[], Any]) -> Any:
        """Run the callable `move` with injected write failures until it succeeds.

        The actions that it adds to the case history are recorded as covered.
        """
        before = moves_made()
        done = nothing_or_all(self, move)
        self.broken |= set(moves_made() - before)
        return done


def nothing_or_all(driver: Driver, move: Callable[[], Any]) -> Any:
    """Fail each database write of the callable `move` in turn, check the rollback, then run it."""
    before = everything(driver)
    for number in range(1, MAX_STATEMENTS):
        try:
            with failing_at(number) as seen:
                done = move()
        except Broken:
            assert everything(driver) == before, f"something was left after write {number}"
            continue
        assert seen[0] == number - 1, "each write was broken once"
        after = everything(driver)
        touched = {name for name, a, b in zip(TABLES, before, after, strict=True) if a != b}
        assert {'"case"', "case_history", "audit", "outbox"} <= touched
        return done
    raise AssertionError("the move never went through")
