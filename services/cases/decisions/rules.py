"""What a decision must hold to be one."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.errors import ConditionsMissing
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.enums import Outcome
from services.chassis.messages import FieldError, InvalidRequest


def ensure_conditions_fit(outcome: Outcome | Literal["statement"], conditions: list[str]) -> None:
    """Conditions belong to an approval with conditions, and to nothing else.

    Raises ConditionsMissing, also for one that says nothing.
    """
    expected = outcome == "approved_with_conditions"
    if bool(conditions) != expected or not all(conditions):
        code = "required" if expected else "none_required"
        raise ConditionsMissing(outcome=outcome, errors=[FieldError(field="conditions", code=code)])


def ensure_is_correction(before: DecisionView, after: DecisionView) -> None:
    """It says the same otherwise; each condition keeps its place, as the firm has documented some.

    Raises ConditionsMissing, and InvalidRequest for more or fewer conditions, or no change.
    """
    ensure_conditions_fit(after.outcome, after.all_conditions)
    for name in ("conditions", "undocumented"):
        if len(getattr(before, name)) != len(getattr(after, name)):
            raise InvalidRequest(errors=[FieldError(field=name, code="same_number")])
    if (before.text, before.all_conditions) == (after.text, after.all_conditions):
        raise InvalidRequest(errors=[FieldError(field="text", code="unchanged")])
