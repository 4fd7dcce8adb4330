"""Generate valid form values for any case type from its field definitions."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values, condition_holds, required
from services.cases.contract.types.catalogue import FieldView, FormRule

DAY = "2026-12-01"
"""In the past on purpose: some dates must have passed, and no form requires a future one."""
PLACE = {"kommunenr": "4601", "gnr": 164, "bnr": 123, "fnr": 0, "snr": 0, "address": "Storgata 1"}
CORNERS = [{"lat": 60.3925, "lon": lon} for lon in (5.3221, 5.3224, 5.3226)]
CASE_NUMBER = "VA-2026-000001"
Choose = Callable[[FieldView, list[Any]], Any]
Wanted = Callable[[FieldView], bool]


def first(_field: FieldView, options: list[Any]) -> Any:
    """Choose the first option."""
    return options[0]


def nothing_more(_field: FieldView) -> bool:
    """Fill no optional fields."""
    return False


def complete(
    kind: CaseType, choose: Choose = first, more: Wanted = nothing_more, given: Values | None = None
) -> Values:
    """Return submittable values. `choose` picks options; `more` selects optional fields."""
    values: Values = dict(given or {})
    for field in [each for each in kind.fields.values() if each.name not in values]:
        shown = kind.visible(values)
        if required(field, shown) or (condition_holds(field.shown_when, shown) and more(field)):
            values[field.name] = answer(field, choose)
    for rule in kind.definition.rules:
        fit(kind, rule, values, choose)
    return values


def answer(field: FieldView, choose: Choose = first) -> Any:
    """Return a valid value for the field."""
    options: list[Any] = [choice.value for choice in field.choices] or [False, True]
    match field.type:
        case "choice" | "yes_no":
            given: Any = choose(field, options)
        case "choices":
            given = [choose(field, options)]
        case "number":
            given = _number(field)
        case "rows":
            given = [_row(field, choose)] * (field.fewest or 1)
        case "attachment":
            given = [field.name]
        case _:
            given = SAMPLES[field.type]
    return given


def fit(kind: CaseType, rule: FormRule, values: Values, choose: Choose) -> None:
    """Adjust the values to satisfy a form rule. Date rules pass because all dates are equal."""
    if rule.kind == "sum" and rule.total in values:
        values[rule.total] = sum(_summed(name, values) for name in rule.fields)
    if rule.kind == "any_of" and not any(name in values for name in rule.fields):
        values[rule.fields[0]] = answer(kind.fields[rule.fields[0]], choose)


def _summed(name: str, values: Values) -> float:
    field, _, column = name.partition(".")
    if not column:
        return float(values.get(field) or 0)
    return sum(row.get(column, 0) for row in values.get(field) or [])


def _row(field: FieldView, choose: Choose) -> Values:
    """Return a row with every column filled."""
    return {column.name: answer(column, choose) for column in field.columns}


def _number(field: FieldView) -> float:
    low = field.minimum if field.minimum is not None else 0
    high = field.maximum if field.maximum is not None else low + 10
    number = min(high, max(low, 5))
    return int(number) if field.whole else float(number)


SAMPLES: dict[str, Any] = {
    "properties": [PLACE],
    "text": "En tekst",
    "long_text": "En lengre tekst",
    "date": DAY,
    "orgnr": "311153056",
    "email": "post@firma.example",
    "mobile": "+4799999999",
    "case": CASE_NUMBER,
    "line": [CORNERS[:2], CORNERS],
    "area": [CORNERS],
}
