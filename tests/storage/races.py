"""Run an action while another transaction is uncommitted."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from sqlalchemy import text

from services.chassis.db.transaction import begin
from services.chassis.messages import Refusal
from tests.support.waiting import until

BLOCKED = text(
    "SELECT count(*) FROM pg_locks WHERE NOT granted"
    " AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
)


def outcome_during(change, actor, action):
    """Run `action` while the actor's change is uncommitted, and commit once it waits or ends.

    Return the action's result, or the code of its refusal.
    """
    with ThreadPoolExecutor(1) as pool, begin(actor) as work:
        change(work)
        work.session.flush()
        running = pool.submit(action)
        until(lambda: running.done() or work.session.scalar(BLOCKED))
    try:
        return running.result()
    except Refusal as refusal:
        return refusal.code
