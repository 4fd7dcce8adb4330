"""Semantic checks of the individual fields of a case type."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from services.cases.catalogue.faults import fault
from services.cases.catalogue.yaml_lines import Path
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.publishing import Fault
from services.cases.contract.types.roles import ROLES

CONDITION_FIELD_TYPES = frozenset({"choice", "choices", "yes_no"})
"""Field types that conditions (`shown_when`, `required_when`) may refer to."""
COLUMN_FIELD_TYPES = frozenset(
    {"text", "number", "date", "yes_no", "choice", "orgnr", "email", "mobile"}
)
"""Field types allowed as columns of a repeating group."""


def faults_of_field(
    field: FieldView, before: dict[str, FieldView], source: Any, path: Path
) -> Iterator[Fault]:
    """Yield all errors in a field definition; `before` holds the earlier fields that it may depend
    on.
    """
    yield from faults_of_condition(field.shown_when, before, source, (*path, "shown_when"))
    yield from faults_of_condition(field.required_when, before, source, (*path, "required_when"))
    yield from _type_specific_keys(field, source, path)
    yield from _limits(field, source, path)
    yield from _columns(field, source, path)
    if field.required and field.required_when:
        yield fault("required_twice", source, path)


def faults_of_condition(
    condition: dict[str, list[str]], before: dict[str, FieldView], source: Any, path: Path
) -> Iterator[Fault]:
    """Check that a condition names earlier fields, which prevents cycles, and only their possible
    values.
    """
    for other, values in condition.items():
        decider = before.get(other)
        if decider is None:
            yield fault("no_earlier_field", source, path, field=other)
            continue
        if decider.type not in CONDITION_FIELD_TYPES:
            yield fault("not_a_decider", source, path, field=other)
        if not values:
            yield fault("no_values", source, path, field=other)
        possible = {choice.value for choice in decider.choices} or {"yes", "no"}
        for value in values:
            if value not in possible:
                yield fault("impossible_value", source, path, field=other, value=value)


def testable(fields: dict[str, FieldView]) -> dict[str, FieldView]:
    """Return what a condition about the approval can name, as `approval.facts_of` answers it."""
    answered = {
        name: field
        if field.type in CONDITION_FIELD_TYPES
        else field.model_copy(update={"type": "yes_no"})
        for name, field in fields.items()
    }
    columns = ((name, each) for name, field in fields.items() for each in field.columns)
    return answered | {f"{name}.{x.name}": x for name, x in columns if x.type == "choice"}


def find_field(known: dict[str, FieldView], name: str) -> FieldView | None:
    """Look up a field, or a column of a repeating group such as `pipes.length`."""
    field_name, _, column = name.partition(".")
    field = known.get(field_name)
    if field is None or not column:
        return field
    return next((each for each in field.columns if each.name == column), None)


def _type_specific_keys(field: FieldView, source: Any, path: Path) -> Iterator[Fault]:
    """Check that `choices`, `kind` and `refers_to` are set on exactly the field types that use
    them.
    """
    if (field.type in {"choice", "choices"}) != bool(field.choices):
        yield fault("choices_misplaced", source, path)
    for value, count in Counter(choice.value for choice in field.choices).items():
        if count > 1:
            yield fault("stands_twice", source, (*path, "choices"), name=value)
    if (field.type == "attachment") != bool(field.kind):
        yield fault("kind_misplaced", source, path)
    if (field.type == "case") != bool(field.refers_to) or (field.effect and not field.refers_to):
        yield fault("refers_misplaced", source, path)
    if field.touches and (field.type != "yes_no" or "columns" in path):
        yield fault("touches_misplaced", source, path)
    if field.role and (field.type not in ROLES.get(field.role, ()) or "columns" in path):
        yield fault("role_misplaced", source, (*path, "role"))
    leads = {choice.leads_to for choice in field.choices} - {""}
    if leads and (field.type != "choice" or "columns" in path or source.get("code") in leads):
        yield fault("leads_misplaced", source, path)


def _limits(field: FieldView, source: Any, path: Path) -> Iterator[Fault]:
    limited = field.whole or field.unit or (field.minimum, field.maximum) != (None, None)
    if field.type != "number" and limited:
        yield fault("limits_misplaced", source, path)
    if field.type != "rows" and (field.fewest, field.most) != (None, None):
        yield fault("limits_misplaced", source, path)
    for low, high in ((field.minimum, field.maximum), (field.fewest, field.most)):
        if low is not None and high is not None and low > high:
            yield fault("minimum_over_maximum", source, path)


def _columns(field: FieldView, source: Any, path: Path) -> Iterator[Fault]:
    if (field.type == "rows") != bool(field.columns):
        yield fault("columns_misplaced", source, path)
    names = Counter(column.name for column in field.columns)
    for name, count in names.items():
        if count > 1:
            yield fault("stands_twice", source, (*path, "columns"), name=name)
    for at, column in enumerate(field.columns):
        here = (*path, "columns", at)
        if column.type not in COLUMN_FIELD_TYPES:
            yield fault("columns_misplaced", source, here)
        if column.shown_when or column.required_when:
            yield fault("column_conditions", source, here)
        yield from _type_specific_keys(column, source, here)
        yield from _limits(column, source, here)
