"""Reads the person, the property and the answers that staff type in from a paper."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fastapi import Request

from gateway.features.addresses.form_rows import AddressLookup, pick_value
from gateway.features.drafts.row_buttons import complete_properties, press_row_button
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import read_field, show_field
from gateway.ui.forms import (
    read_form,
    refused_form,
)
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.catalogue import CaseTypeView, FieldView
from services.chassis.norway.places import CadastralNumber, parse

CLIENT = ("owner_name", "owner_address")
TYPED_IN = frozenset({"text", "long_text", "number", "date", "choice", "choices", "yes_no"})
"""The field types that staff can copy from an application. The rest is in the scan."""


@dataclass(frozen=True)
class TypedCase:
    """The values of a form's fields, and the address search that has no exact match."""

    views: list[FieldView]
    values: dict[str, Any]
    lookup: AddressLookup | None = None
    is_editing: bool = False
    """Whether a button of the property field was pressed, so that the form is not yet sent."""

    def shown(self, request: Request) -> dict[str, Any]:
        """Return the template's values."""
        refused = refused_form(request)
        problem = refused.problem if refused else None
        fields = [show_field(view, self.values, {}, problem) for view in self.views]
        return {
            "subject": [each for each in fields if each.view.type not in TYPED_IN],
            "answers": [each for each in fields if each.view.type in TYPED_IN],
            "lookup": self.lookup,
            "pick_value": pick_value,
        }


def subject_of(case_type: CaseTypeView) -> list[FieldView]:
    """Return the fields that say what a case is about: its property, or an earlier case."""
    return [
        view if view.type == "properties" else _optional(view)
        for view in fields_of(case_type).values()
        if view.type in ("properties", "case")
    ]


def questions_of(case_type: CaseTypeView) -> list[FieldView]:
    """Return the questions about the work and its client, all of them optional."""
    return [
        _optional(view)
        for step in case_type.steps
        for view in step.fields
        if step.key not in ("parties", "attachments") or view.role in CLIENT
        if view.type in TYPED_IN and not view.touches
    ]


def _optional(view: FieldView) -> FieldView:
    return view.model_copy(update={"required": False, "required_when": {}, "help": None})


async def read_typed_case(request: Request, caller: Caller, views: list[FieldView]) -> TypedCase:
    """Read the posted fields. A cadastral number gets the utility's only municipality."""
    form = await read_form(request)
    values = {view.name: read_field(form, view) for view in views}
    if pressed := await press_row_button(request, caller, form, views):
        return TypedCase(
            views, values | {pressed.name: pressed.rows}, pressed.lookup, is_editing=True
        )
    lookup = await complete_properties(request, caller, form, views, values)
    rows = [row for view in views if view.type == "properties" for row in values[view.name]]
    for row in rows:
        if not row.get("gnr") and isinstance(
            typed := parse(row.get("address", "")), CadastralNumber
        ):
            row.update({part: str(x) for part, x in vars(typed).items() if x}, address="")
            lookup = None  # the property has no address
    if numbered := [row for row in rows if row.get("gnr") and not row.get("kommunenr")]:
        served = (await caller.call(GetServiceArea(utility=caller.utility))).municipalities
        for row in numbered if len(served) == 1 else ():
            row["kommunenr"] = served[0]
    return TypedCase(views, values, lookup)
