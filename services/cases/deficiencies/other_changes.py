"""Changes, in the answer to a deficiency letter, of fields that the letter did not ask about."""

from __future__ import annotations

from typing import Any

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.receipt import format_answer
from services.cases.contract.errors import InvalidForm
from services.chassis.messages import FieldError

Form = dict[str, Any]


def apply(case_type: CaseType, form: Form, values: Form) -> Form:
    """Return the form with the changes.

    Raises InvalidForm, also if they leave it incomplete, or call for another attachment.
    """
    if not values:
        return form
    fields = case_type.fields
    if fixed := [name for name in values if name not in fields or not fields[name].is_correctable]:
        raise _invalid([FieldError(field=name, code="unknown_field") for name in fixed])
    try:
        given = case_type.normalise(values)
    except InvalidForm as invalid:
        raise _invalid(invalid.errors) from None
    changed = {name: value for name, value in (form | given).items() if value is not None}
    known = {(each.field, each.code) for each in case_type.find_problems(form)}
    caused = []
    for each in case_type.find_problems(changed):
        field = fields[each.field.partition(".")[0]]
        if (each.field, each.code) in known:
            continue
        if field.is_correctable:
            caused.append(FieldError(field=each.field, code=each.code, facts=each.facts))
        elif field.type == "attachment":
            facts = {"attachment": field.label["nb"]}
            alone = (x for x in given if each in case_type.find_problems(form | {x: given[x]}))
            cause = next(alone, next(iter(values)))
            caused.append(FieldError(field=cause, code="needs_file", facts=facts))
    if caused:
        raise _invalid(caused)
    return changed


def rows(case: LockedCase, before: Form, values: Form) -> list[records.Row]:
    """Return a row for the journal for each of these fields that has a new value."""
    fields, form = case.type.fields, case.row.form
    return [
        records.row(
            fields[name].label,
            format_answer(fields[name], form[name], {}, "nb") if name in form else "–",
        )
        for name in values
        if form.get(name) != before.get(name)
    ]


def _invalid(errors: list[FieldError]) -> InvalidForm:
    return InvalidForm(errors=[x.model_copy(update={"field": f"values.{x.field}"}) for x in errors])
