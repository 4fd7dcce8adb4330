"""Warnings about a case's answers: past plans, doubtful places and those of plugins."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.case.coordinates import find_distant
from services.cases.case.guarded import GuardedCase
from services.cases.case.plugins import PLUGINS
from services.cases.catalogue.warnings import (
    flats_in_house,
    passed_dates,
    unusual_answers,
)
from services.cases.contract.errors import WarningsUnconfirmed
from services.cases.contract.types.forms import AnswerWarning
from services.cases.domain.deadlines import local_day
from services.chassis.messages import FieldError


def find_all(case: GuardedCase) -> list[AnswerWarning]:
    """Return a draft's warnings. Work that is already done may have past dates."""
    row, today = case.row, local_day(case.work.now)
    is_done = (approval := case.approval) and approval.meaning == "work_done"
    dates = [] if is_done else passed_dates(case.type, row.form, today)
    own = [
        *dates,
        *unusual_answers(case.type, row.form),
        *flats_in_house(case.type, row.form),
        *find_distant(case),
    ]
    return [*(x for plugin in PLUGINS for x in plugin.warnings(case)), *own]


def ensure_confirmed(case: GuardedCase, keys: Collection[str]) -> None:
    """Raise WarningsUnconfirmed if the draft has a warning whose key is not in `keys`."""
    errors = [
        FieldError(
            field=each.field,
            code=each.code,
            facts=each.model_dump(include={"key", "value", "says"}, exclude_none=True),
        )
        for each in find_all(case)
        if each.key not in keys
    ]
    if errors:
        raise WarningsUnconfirmed(errors=errors)
