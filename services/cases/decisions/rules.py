"""Validation rules for decisions and their corrections."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.errors import ConditionsMissing
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.enums import Outcome
from services.chassis.messages import FieldError, InvalidRequest


def ensure_conditions_fit(outcome: Outcome | Literal["statement"], conditions: list[str]) -> None:
    """Require conditions for an approval with conditions, and forbid them for other outcomes.

    Raises ConditionsMissing, also for an empty condition.
    """
    expected = outcome == "approved_with_conditions"
    if bool(conditions) != expected or not all(conditions):
        code = "required" if expected else "none_required"
        raise ConditionsMissing(outcome=outcome, errors=[FieldError(field="conditions", code=code)])


def ensure_is_correction(before: DecisionView, after: DecisionView) -> None:
    """Require a correction to change the wording but not the number of conditions.

    The firm's documentation refers to conditions by position. Raises ConditionsMissing, and
    InvalidRequest if the number of conditions differs or nothing changed.
    """
    ensure_conditions_fit(after.outcome, after.all_conditions)
    for name in ("conditions", "undocumented"):
        if len(getattr(before, name)) != len(getattr(after, name)):
            raise InvalidRequest(errors=[FieldError(field=name, code="same_number")])
    if (before.text, before.all_conditions) == (after.text, after.all_conditions):
        raise InvalidRequest(errors=[FieldError(field="text", code="unchanged")])
