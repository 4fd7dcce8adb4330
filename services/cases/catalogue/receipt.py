"""Formats form answers for the receipt and other letters."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.enums import Texts
from services.chassis.i18n import LANGUAGES, Language, show_date, show_number
from services.chassis.norway import Property, format_orgnr, show_phone

YES: Texts = {"nb": "Ja", "nn": "Ja", "en": "Yes"}
NO: Texts = {"nb": "Nei", "nn": "Nei", "en": "No"}
_TECHNICAL_TYPES = frozenset({"number", "choice", "choices", "rows"})
_STATED_ROLES = frozenset(
    {"meter_number", "old_meter_number", "new_meter_number", "stop_fees", "needs_dispensation"}
)
_COMMON_STEPS = frozenset({"property", "parties", "attachments"})


def answers_for_receipt(
    case_type: CaseType, values: Values, filenames: Mapping[str, str]
) -> dict[str, Any]:
    """Return the `summary` and `translations` fields of `CaseReceived`.

    The summary lists each answered field in form order, with its value in bokmål. Translations
    cover the values that differ in other languages.
    """
    shown = case_type.visible(values)
    answered = [
        (
            field.label,
            {each: format_answer(field, shown[name], filenames, each) for each in LANGUAGES},
        )
        for name, field in case_type.fields.items()
        if name in shown
    ]
    differing = {at: value for at, (_, value) in enumerate(answered) if len({*value.values()}) > 1}
    return {
        "summary": [(label, value["nb"]) for label, value in answered],
        "translations": differing,
    }


def stated_answers(case_type: CaseType, values: Values) -> list[tuple[Texts, Texts]]:
    """Return the label and value of the answers that a decision, acceptance or statement lists."""
    terms = case_type.definition.decision
    names = terms.states if terms else _stated_by_default(case_type, values)
    return [
        (field.label, {x: format_answer(field, values[name], {}, x) for x in LANGUAGES})
        for name, field in case_type.fields.items()
        if name in names and name in values
    ]


def _stated_by_default(case_type: CaseType, values: Values) -> list[str]:
    """Return the fields that specify the work, without its descriptions.

    Where work follows, dates are only plans, except the period that obligations count from.
    Any other permit, such as a dispensation, is defined by its dates and short texts.
    """
    work = case_type.definition.work
    types = _TECHNICAL_TYPES if work else _TECHNICAL_TYPES | {"date", "text"}
    ends = {each.counted_from for each in (work.duties if work else [])} & values.keys()
    steps = (each for each in case_type.definition.steps if each.key not in _COMMON_STEPS)
    return [
        field.name
        for step in steps
        for field in step.fields
        if field.role != "own_reference"  # it is in the letter's head
        if field.type in types
        or field.name in ends
        or (ends and field.role == "planned_start")
        or field.role in _STATED_ROLES
    ]


def kind_of_work(case_type: CaseType, values: Values) -> str:
    """Return, in bokmål, the form's first choice about the work, and what is done to a meter."""
    steps = (each for each in case_type.definition.steps if each.key not in _COMMON_STEPS)
    choices = [x for step in steps for x in step.fields if x.type in ("choice", "choices")]
    return "\n".join(
        f"{x.label['nb'].rstrip('?')}: {format_answer(x, values[x.name], {}, 'nb')}"
        for x in choices
        if x.name in values and (x is choices[0] or x.role == "meter_work")
    )


def format_answer(
    field: FieldView, value: Any, filenames: Mapping[str, str], language: Language
) -> str:
    """Format an answer as text. `filenames` maps document ids to the names to show."""
    match field.type:
        case "number" if field.whole and not field.unit and value < 10_000:
            text = str(int(value))  # such as a year
        case "number":
            text = f"{show_number(value, language)} {field.unit}".strip()
        case "date":
            text = show_date(date.fromisoformat(value), language)
        case "yes_no":
            text = (YES if value else NO)[language]
        case "choice" | "choices":
            labels = {choice.value: choice.label[language] for choice in field.choices}
            values = value if isinstance(value, list) else [value]
            text = ", ".join(labels[part] for part in values)
        case "properties":
            text = "\n".join(Property.model_validate(part).line for part in value)
        case "rows":
            text = "\n".join(_row(field, row, language) for row in value)
        case "line" | "area":
            text = "\n".join(
                " – ".join(f"{at['lat']}, {at['lon']}" for at in drawn) for drawn in value
            )
        case "attachment":
            text = ", ".join(filenames.get(part, part) for part in value)
        case "orgnr":
            text = format_orgnr(value)
        case "mobile":
            text = show_phone(value)
        case _:
            text = str(value)
    return text


def _row(field: FieldView, row: Values, language: Language) -> str:
    """Format a row as one line, such as `Vann, 32 mm, PE`. A value that needs its label gets it."""
    cells = []
    for column in (each for each in field.columns if each.name in row):
        is_clear = column.type in ("choice", "text") or column.unit
        label = "" if is_clear else f"{column.label[language].rstrip('?')}: "
        cells.append(label + format_answer(column, row[column.name], {}, language))
    return ", ".join(cells)
