"""Run an action while another transaction holds row locks."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any, TypeVar

from sqlalchemy import ColumnElement, select, text

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Request
from tests.storage.notify.driver import OPERATIONS, SYSTEM
from tests.support.waiting import until

Result = TypeVar("Result")
BLOCKED = text(
    "SELECT count(*) FROM pg_locks WHERE NOT granted"
    " AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
)


@contextmanager
def locked(model: type, *which: ColumnElement[bool]) -> Iterator[None]:
    """Lock a table's rows on another connection, as a concurrent request or worker would."""
    with begin(SYSTEM) as work:
        work.session.execute(select(model).where(*which).with_for_update())
        yield


def during(request: Request[Any], action: Callable[[], Result]) -> Result:
    """Run `action` while an anonymous request is uncommitted; commit once it waits or ends."""
    with ThreadPoolExecutor(1) as pool, begin(Actor()) as work:
        OPERATIONS[request.operation()].run(request, work)
        running = pool.submit(action)
        until(lambda: running.done() or work.session.connection().scalar(BLOCKED))
    return running.result()
