"""A case form's answers for display: grouped by step, with labels for choice values."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from gateway.ui.form_fields import condition_holds
from services.cases.contract.types.catalogue import CaseTypeView, FieldView
from services.cases.contract.types.enums import Texts
from services.documents.contract.types import DocumentView


@dataclass(frozen=True)
class Answered:
    """One answered field. `kind` selects how the template formats `value`."""

    name: str
    label: Texts
    kind: str
    value: Any
    unit: str = ""


@dataclass(frozen=True)
class AnsweredStep:
    """A form step with its answered fields."""

    key: str
    title: Texts
    answers: list[Answered]


def answers_by_step(
    case_type: CaseTypeView, values: Mapping[str, Any], documents: Mapping[str, DocumentView]
) -> list[AnsweredStep]:
    """Return every step of the form with its non-empty answers."""
    return [
        AnsweredStep(
            step.key,
            step.title,
            [
                answer_of(view, values[view.name], documents)
                for view in step.fields
                if _is_answered(values, view)
            ],
        )
        for step in case_type.steps
    ]


def without_hidden(case_type: CaseTypeView, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answers that a draft would submit. It also stores those of hidden questions."""
    shown: dict[str, Any] = {}
    for view in (view for step in case_type.steps for view in step.fields):
        if view.name in values and condition_holds(view.shown_when, shown):
            shown[view.name] = values[view.name]
    return shown


def _is_answered(values: Mapping[str, Any], view: FieldView) -> bool:
    return values.get(view.name) not in (None, "", [])


def answer_of(view: FieldView, value: Any, documents: Mapping[str, DocumentView]) -> Answered:
    """Prepare a field's value for display, resolving choice labels and attached documents."""
    names = {choice.value: choice.label for choice in view.choices}
    match view.type:
        case "choice":
            shown: Any = [names.get(str(value), {"nb": str(value)})]
        case "choices":
            shown = [names.get(str(each), {"nb": str(each)}) for each in value]
        case "rows":
            shown = [_cells(view, row) for row in value]
        case "attachment":
            shown = [documents[each] for each in value if each in documents]
        case "number" if view.whole and not view.unit and value < 10_000:  # such as a year
            return Answered(view.name, view.label, "text", str(int(value)), view.unit)
        case _:
            shown = value
    kind = "choices" if view.type == "choice" else view.type
    return Answered(view.name, view.label, kind, shown, view.unit)


def as_plain_text(value: Any) -> str:
    """Flatten unvalidated input to plain text, one line per row."""
    if isinstance(value, list):
        return "\n".join(as_plain_text(each) for each in value)
    if isinstance(value, dict):
        return " ".join(as_plain_text(part) for part in value.values() if part)
    return "" if value is None else str(value)


def _cells(view: FieldView, row: Mapping[str, Any]) -> list[Answered]:
    """Return the answered columns of one row of a repeating group."""
    return [
        answer_of(column, row[column.name], {}) for column in view.columns if column.name in row
    ]
