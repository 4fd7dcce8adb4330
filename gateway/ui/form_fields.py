"""One step of a case form: parsing of posted values, and preparation of fields for display."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from gateway.platform.problem import Problem
from gateway.ui.forms import PostedForm
from gateway.ui.positions import read_shapes, write_shapes
from gateway.ui.property_points import FOUND, NUMBERS, POINT, POSITION, shown_point, with_point
from services.cases.contract.types.catalogue import FieldView, StepView
from services.cases.contract.types.enums import FieldType
from services.documents.contract.types import DocumentView

PROPERTY_PARTS = (*NUMBERS, "fnr", "snr", "address", POINT, POSITION, FOUND)
VISIBLE_PARTS = tuple(part for part in PROPERTY_PARTS if part not in (POINT, FOUND))
"""The subfields of a property row that the user can see and edit."""
MAX_ROWS = 20
Values = dict[str, Any]


@dataclass(frozen=True)
class ShownField:
    """A form field ready for rendering: its value, visibility and errors."""

    view: FieldView
    value: Any
    shown: bool
    needed: bool
    error: str = ""
    row_errors: dict[str, str] = field(default_factory=dict)
    """Error messages inside a repeating field, keyed by row and subfield, such as `0.gnr`."""
    files: list[DocumentView | str] = field(default_factory=list)
    """The attached documents; only the ID for one that the documents service does not list yet."""
    source: str = ""
    """The field's name in the case type, if `view` has been renamed for another form."""


def read_step(form: PostedForm, step: StepView) -> Values:
    """Return a step's posted values; None clears a field. The cases service validates them."""
    return {view.name: read_field(form, view) for view in step.fields if not view.touches}


def read_field(form: PostedForm, view: FieldView) -> Any:
    """Return one field's posted value, parsed according to its type."""
    match view.type:
        case "choices" | "attachment":
            return form.all(view.name)
        case "properties" | "rows":
            return answered_rows(view.type, group_rows(form, view))
        case "line" | "area":
            return read_shapes(form.text(view.name), form.text("utm_zone")) or None
        case _:
            return form.text(view.name) or None


def answered_rows(kind: FieldType, rows: list[dict[str, str]]) -> list[dict[str, str]]:
    """Return the rows of a repeating field as they are saved: without empty rows and cells."""
    if kind == "properties":
        return filled_rows(rows)
    answered = ({part: value for part, value in row.items() if value} for row in rows)
    return [row for row in answered if row]


def filled_rows(rows: list[dict[str, str]]) -> list[dict[str, str]]:
    """Return the non-empty property rows, with coordinates resolved and empty subfields removed."""
    return [
        {part: value for part, value in with_point(row).items() if value}
        for row in rows
        if any(row.get(part) for part in VISIBLE_PARTS)
    ]


def property_rows(form: PostedForm, name: str) -> list[dict[str, str]]:
    """Return all posted property rows, including empty ones."""
    return _typed(form, name, PROPERTY_PARTS, MAX_ROWS)


def group_rows(form: PostedForm, view: FieldView) -> list[dict[str, str]]:
    """Return all posted rows of a repeating group, including empty ones."""
    if view.type == "properties":
        return property_rows(form, view.name)
    parts = tuple(column.name for column in view.columns)
    return _typed(form, view.name, parts, view.most or MAX_ROWS)


def _typed(form: PostedForm, name: str, parts: tuple[str, ...], limit: int) -> list[dict[str, str]]:
    """Read up to `limit` + 1 rows, so that excess rows are rejected rather than dropped."""
    return [
        row
        for at in range(limit + 1)
        if (
            row := {
                part: form.text(f"{name}.{at}.{part}")
                for part in parts
                if f"{name}.{at}.{part}" in form.data
            }
        )
    ]


def shown_fields(
    step: StepView,
    values: Values,
    documents: dict[str, DocumentView],
    problem: Problem | None,
) -> list[ShownField]:
    """Return a step's fields with their values, visibility and errors."""
    return [show_field(view, values, documents, problem) for view in step.fields]


def show_field(
    view: FieldView, values: Values, documents: dict[str, DocumentView], problem: Problem | None
) -> ShownField:
    """Prepare one field for rendering. `values` must include the fields that it depends on."""
    return ShownField(
        view=view,
        value=_shown(view, values.get(view.name)),
        shown=condition_holds(view.shown_when, values),
        needed=view.required
        or (bool(view.required_when) and condition_holds(view.required_when, values)),
        error=_error(problem, view.name),
        row_errors=_row_errors(problem, view.name),
        files=[documents.get(name, name) for name in values.get(view.name) or []]
        if view.type == "attachment"
        else [],
    )


def condition_holds(condition: dict[str, list[str]], values: Values) -> bool:
    """Return whether every field in the condition has one of its listed values.

    This affects display only; the cases service makes the binding check.
    """
    return all(
        not set(_named(values.get(name))).isdisjoint(wanted) for name, wanted in condition.items()
    )


def answers_from_other_steps(step: StepView, values: Values) -> dict[str, list[str]]:
    """Return the answers from other steps that this step's conditions need in the browser."""
    conditions = [each for view in step.fields for each in (view.shown_when, view.required_when)]
    requested = {name for condition in conditions for name in condition}
    elsewhere = sorted(requested - {view.name for view in step.fields})
    return {name: _named(values[name]) for name in elsewhere if values.get(name) is not None}


def _named(value: Any) -> list[str]:
    if isinstance(value, bool):
        return ["yes" if value else "no"]
    return [str(part) for part in value] if isinstance(value, list) else [str(value)]


def _shown(view: FieldView, value: Any) -> Any:
    """Convert a stored value to the form that its input element displays."""
    match view.type:
        case "properties":
            shown: Any = [{**row, **shown_point(row)} for row in value or [{}]]
        case "rows":
            shown = [
                {column.name: _shown(column, row.get(column.name)) for column in view.columns}
                for row in value or [{}]
            ]
        case "line" | "area":
            shown = write_shapes(value or "")
        case "choices" | "attachment":
            shown = value or []
        case "yes_no":
            shown = _named(value)[0] if value is not None else ""
        case "number":
            is_number = isinstance(value, int | float)  # text was refused, and stays as typed
            shown = str(value).removesuffix(".0").replace(".", ",") if is_number else value or ""
        case _:
            shown = "" if value is None else str(value)
    return shown


def _error(problem: Problem | None, name: str) -> str:
    for error in problem.errors if problem else ():
        if error.field == name:
            return error.message
    return ""


def _row_errors(problem: Problem | None, name: str) -> dict[str, str]:
    start = f"{name}."
    return {
        error.field.removeprefix(start): error.message
        for error in (problem.errors if problem else ())
        if error.field.startswith(start)
    }
