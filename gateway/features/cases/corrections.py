"""Form fields that a deficiency letter asks the firm to correct, rendered in the reply form."""

from __future__ import annotations

from typing import Any

from gateway.platform.problem import Problem
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import ShownField, read_field, show_field
from gateway.ui.forms import PostedForm
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView, FieldView

Values = dict[str, Any]


def fields_to_correct(case: CaseView, case_type: CaseTypeView) -> dict[str, FieldView]:
    """Return the fields to correct by item id, renamed for the reply form. Excludes files."""
    known = fields_of(case_type)
    return {
        item.item_id: known[item.target].model_copy(
            update={
                "name": f"answers.{item.item_id}.value",
                "required": False,
                "shown_when": {},
                "required_when": {},
            }
        )
        for letter in case.deficiencies
        for item in letter.items
        if item.code == "correct_field"
        and item.target in known
        and known[item.target].type != "attachment"
    }


def read_corrections(form: PostedForm, fields: dict[str, FieldView]) -> Values:
    """Read the corrected values by field name. An empty field gives None."""
    return {view.name: read_field(form, view) or None for view in fields.values()}


def show_corrections(
    fields: dict[str, FieldView], typed: Values | None = None, problem: Problem | None = None
) -> dict[str, ShownField]:
    """Prepare the correction fields by item id. They start empty, which means unchanged."""
    return {item_id: show_field(view, typed or {}, {}, problem) for item_id, view in fields.items()}
