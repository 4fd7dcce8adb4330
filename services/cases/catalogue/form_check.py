"""Evaluation of a form's answers: field visibility, missing answers and cross-field rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from datetime import date
from itertools import pairwise
from typing import Any

from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.contract.types.catalogue import FieldView, FormRule
from services.cases.contract.types.enums import RuleKind
from services.cases.contract.types.forms import FieldProblem
from services.chassis import clock

Values = dict[str, Any]
EMPTY: tuple[Any, ...] = (None, "", [], {})
"""Values that count as unanswered."""


def visible(fields: Iterable[FieldView], values: Values) -> Values:
    """Return the values of visible fields.

    A hidden field counts as unanswered in later conditions.
    """
    shown: Values = {}
    for field in fields:
        value = values.get(field.name)
        if value not in EMPTY and condition_holds(field.shown_when, shown):
            shown[field.name] = value
    return shown


def required(field: FieldView, shown: Values) -> bool:
    """Return whether a field must be answered, given the visible answers."""
    if not condition_holds(field.shown_when, shown):
        return False
    return field.required or (
        bool(field.required_when) and condition_holds(field.required_when, shown)
    )


def condition_holds(condition: dict[str, list[str]], shown: Values) -> bool:
    """Return whether every field in the condition has one of its listed values."""
    return not condition or all(
        not condition_values(shown.get(name)).isdisjoint(wanted)
        for name, wanted in condition.items()
    )


def condition_values(value: Any) -> set[str]:
    """Return an answer as the strings that conditions use: `yes` or `no`, or the selected
    choices.
    """
    if isinstance(value, bool):
        return {"yes" if value else "no"}
    if isinstance(value, list):
        return {str(part) for part in value}
    return set() if value is None else {str(value)}


def find_problems(definition: CaseTypeDefinition, shown: Values) -> Iterator[FieldProblem]:
    """Yield the missing required answers, then the failed cross-field rules."""
    for step in definition.steps:
        for field in step.fields:
            if field.touches:
                continue
            if field.name not in shown and required(field, shown):
                yield FieldProblem(field=field.name, code="required", step=step.key)
            elif field.type == "rows" and field.name in shown:
                yield from _missing_in_rows(field, shown[field.name], step.key)
    yield from _unplaced(definition, shown)
    for name, rule in violated_rules([x for x in definition.rules if not x.warns], shown):
        yield FieldProblem(
            field=name,
            code=f"rule_{rule.kind}",
            step=definition.step_of(name),
            facts={"says": rule.says},
        )


def _unplaced(definition: CaseTypeDefinition, shown: Values) -> Iterator[FieldProblem]:
    """Yield a problem if a required answer from the map lacks the position of a property."""
    if any(field.touches and required(field, shown) for field in definition.fields()):
        for name in (field.name for field in definition.fields() if field.type == "properties"):
            if any(None in (each.get("lat"), each.get("lon")) for each in shown.get(name, [])):
                yield FieldProblem(field=name, code="place_on_map", step=definition.step_of(name))


def _missing_in_rows(field: FieldView, rows: list[Values], step: str) -> Iterator[FieldProblem]:
    """Yield a repeating group's problems: too few rows, and missing required cells."""
    if len(rows) < (field.fewest or 1):
        yield FieldProblem(
            field=field.name, code="too_few", step=step, facts={"minimum": field.fewest}
        )
    for at, row in enumerate(rows):
        for column in field.columns:
            if column.required and column.name not in row:
                place = f"{field.name}.{at}.{column.name}"
                yield FieldProblem(field=place, code="required", step=step)


Answers = list[Any]
ROUNDING = 0.001
"""Rounding tolerance when comparing sums of decimal numbers."""


def violated_rules(rules: list[FormRule], shown: Values) -> Iterator[tuple[str, FormRule]]:
    """Yield each rule that the visible answers violate, with the field at which to show the
    error.
    """
    for rule in rules:
        if condition_holds(rule.when, shown) and not RULE_CHECKS[rule.kind](rule, shown):
            yield rule.said_at or rule.total or rule.fields[-1].partition(".")[0], rule


def _answers(rule: FormRule, shown: Values) -> Answers:
    """Return the answers to a rule's fields, in order; a column contributes one answer per row."""
    answers: Answers = []
    for name in rule.fields:
        field, _, column = name.partition(".")
        value = shown.get(field)
        if column:
            answers.extend(row[column] for row in value or [] if column in row)
        elif value is not None:
            answers.append(value)
    return answers


def _in_order(rule: FormRule, shown: Values) -> bool:
    answers = _answers(rule, shown)
    return all(earlier <= later for earlier, later in pairwise(answers))


def _within(rule: FormRule, shown: Values) -> bool:
    answers = _answers(rule, shown)
    if len(answers) != len(rule.fields) or rule.days is None:
        return True
    first, last = (date.fromisoformat(answer) for answer in answers)
    return (last - first).days <= rule.days


def _not_in_future(rule: FormRule, shown: Values) -> bool:
    today = clock.today().isoformat()
    return all(answer <= today for answer in _answers(rule, shown))


def _days_ago(rule: FormRule, shown: Values) -> list[int]:
    return [(clock.today() - date.fromisoformat(each)).days for each in _answers(rule, shown)]


def _adds_up(rule: FormRule, shown: Values) -> bool:
    total, answers = shown.get(rule.total), _answers(rule, shown)
    return total is None or not answers or abs(sum(answers) - total) < ROUNDING


def _any_answered(rule: FormRule, shown: Values) -> bool:
    return bool(_answers(rule, shown))


def _all_equal(rule: FormRule, shown: Values) -> bool:
    answers = _answers(rule, shown)
    return all(answer == answers[0] for answer in answers)


RULE_CHECKS: dict[RuleKind, Callable[[FormRule, Values], bool]] = {
    "order": _in_order,
    "within": _within,
    "past": _not_in_future,
    "sum": _adds_up,
    "any_of": _any_answered,
    "equal": _all_equal,
    "waited": lambda rule, shown: all(x >= (rule.days or 0) for x in _days_ago(rule, shown)),
    "recent": lambda rule, shown: all(x <= (rule.days or 0) for x in _days_ago(rule, shown)),
    "at_most": lambda rule, shown: all(x <= (rule.limit or 0) for x in _answers(rule, shown)),
}
"""The check for each rule kind. Dates are stored in ISO format, so they compare as strings."""
