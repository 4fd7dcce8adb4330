"""The audit log's record of who has read a case."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from sqlalchemy import bindparam, exists, func, literal_column, select

from services.chassis.db.planned import PLANNED
from services.chassis.db.tables import Audit
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work

INTERVAL = timedelta(hours=1)
"""A reader's reads of a case within this time are one entry."""
IS_LOGGED = exists().where(
    Audit.chain == bindparam("read_chain"),
    Audit.tag == literal_column("'case_opened'"),
    literal_column("audit.actor ->> 'user_id'") == bindparam("reader"),
    # The sum keeps the planner on the chain's index; that on `at` covers everyone's entries.
    Audit.at + literal_column("interval '0'") > bindparam("read_since"),
)
"""Whether a read needs no new entry. Select it together with the case, using `read_parameters`."""
_IS_LOGGED = select(IS_LOGGED).execution_options(**PLANNED)


def read_parameters(work: Work, case_id: str) -> dict[str, Any]:
    return {
        "read_chain": f"case:{case_id}",
        "reader": work.actor.user_id,
        "read_since": work.now - INTERVAL,
    }


def record_case_read(work: Work, case_id: str, *, is_logged: bool | None = None) -> None:
    """Log that the actor has been given a submitted case, or any part of it.

    `is_logged` is the value of `IS_LOGGED`, if the caller has it. The entry has its own
    transaction, so that queries without one can log too. The lock keeps concurrent calls from
    adding an entry each.
    """
    actor, values = work.actor, read_parameters(work, case_id)
    if actor.audience == "system" or is_logged:
        return
    if is_logged is None and work.session.scalar(_IS_LOGGED, values):
        return
    with begin(actor, trace=work.trace) as own:
        key = func.hashtext(f"read:{case_id}:{actor.user_id}")
        own.session.execute(select(func.pg_advisory_xact_lock(key)))
        if not own.session.scalar(_IS_LOGGED, values):
            own.record("case_opened", chain=f"case:{case_id}", facts={})
