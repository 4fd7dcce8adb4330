"""The audit log's record of who has read a case."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import func, select

from services.chassis.db import audit
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work

INTERVAL = timedelta(hours=1)
"""A reader's reads of a case within this time are one entry."""


def record_case_read(work: Work, case_id: str) -> None:
    """Log that the actor has been given a submitted case, or any part of it.

    The entry has its own transaction, so that queries without one can log too. The lock keeps the
    concurrent calls of one page from adding an entry each.
    """
    chain, actor = f"case:{case_id}", work.actor
    if actor.audience == "system" or _is_logged(work, chain):
        return
    with begin(actor, trace=work.trace) as own:
        key = func.hashtext(f"read:{case_id}:{actor.user_id}")
        own.session.execute(select(func.pg_advisory_xact_lock(key)))
        if not _is_logged(own, chain):
            own.record("case_opened", chain=chain, facts={})


def _is_logged(work: Work, chain: str) -> bool:
    return audit.has_entry(work.session, chain, "case_opened", work.actor, work.now - INTERVAL)
