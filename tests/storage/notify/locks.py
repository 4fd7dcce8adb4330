"""Run an action while another transaction holds row locks."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, select

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Request
from tests.storage.notify.driver import OPERATIONS, SYSTEM
from tests.storage.races import outcome_during


@contextmanager
def locked(model: type, *which: ColumnElement[bool]) -> Iterator[None]:
    """Lock a table's rows on another connection, as a concurrent request or worker would."""
    with begin(SYSTEM) as work:
        work.session.execute(select(model).where(*which).with_for_update())
        yield


def during[Result](request: Request[Any], action: Callable[[], Result]) -> Result:
    """Run `action` while an anonymous request is uncommitted; commit once it waits or ends."""
    return outcome_during(partial(OPERATIONS[request.operation()].run, request), Actor(), action)
