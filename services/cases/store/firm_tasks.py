"""SQL conditions for what a firm must do on a case. Lists, their rows and counts all use them.

The utility is the bind parameter `access.UTILITY`.
"""

from __future__ import annotations

from collections.abc import Collection
from functools import cache
from typing import Any, get_args

from sqlalchemy import ColumnElement, Text, and_, case, func, null, or_, select
from sqlalchemy.dialects.postgresql import ARRAY, array

from services.cases.contract.types.approvals import WITHOUT_WORK
from services.cases.contract.types.enums import FirmTask
from services.cases.domain.transitions.base import TO_BE_BUILT
from services.cases.model import Case, CaseTypeVersion
from services.cases.model.case_indexes import MAY_HAVE_TASK
from services.cases.store.access import UTILITY


def has_any(tasks: Collection[FirmTask]) -> ColumnElement[bool]:
    """Match the cases that have at least one of the tasks."""
    conditions = _conditions()
    # The first condition is redundant, but lets PostgreSQL use its partial index.
    return and_(MAY_HAVE_TASK, or_(*(conditions[task] for task in tasks)))


def task_list() -> ColumnElement[Any]:
    """Return the SQL array of the tasks of a case."""
    each = [case((holds, task)) for task, holds in _conditions().items()]
    return func.array_remove(array(each), null(), type_=ARRAY(Text))


@cache
def _conditions() -> dict[FirmTask, ColumnElement[bool]]:
    firms_turn = Case.waiting_on == "firm"
    types_with_work = select(CaseTypeVersion.code).where(
        CaseTypeVersion.utility.in_(["", UTILITY]), CaseTypeVersion.has_work
    )
    return {task: Case.plugin_task == task for task in get_args(FirmTask)} | {
        "question": Case.firm_asked_at.is_not(None),
        "deficiency": and_(firms_turn, Case.status == "information_requested"),
        "correction": and_(
            firms_turn, (Case.due_kind == "correction") | (Case.status == "documentation_returned")
        ),
        "documentation": and_(firms_turn, Case.status == "completion_reported"),
        "new_time": Case.order_task == "new_time",
        "warn_neighbours": Case.order_task == "warn_neighbours",
        "work": and_(
            Case.status.in_(TO_BE_BUILT),
            Case.stage.is_distinct_from("held"),
            Case.type.in_(types_with_work),
            func.coalesce(Case.meaning, "").not_in(WITHOUT_WORK),
        ),
    }
