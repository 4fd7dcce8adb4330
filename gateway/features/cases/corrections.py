"""Form fields that a deficiency letter asks the firm to correct, rendered in the reply form."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from gateway.platform.problem import Problem
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import VISIBLE_PARTS, ShownField, read_field, show_field
from gateway.ui.forms import PostedForm
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView, FieldView
from services.chassis.messages import FieldError, InvalidRequest, version_of

Values = dict[str, Any]


@dataclass(frozen=True)
class ShownCorrection:
    """An item's field, ready for rendering."""

    field: ShownField
    seen: str
    """The version of the answer that the user starts from."""
    is_edited: bool


class Corrections:
    """The fields of a reply form, each prefilled with the case's present answer."""

    def __init__(self, case: CaseView, case_type: CaseTypeView) -> None:
        known = fields_of(case_type)
        self.fields: dict[str, FieldView] = {}
        """The fields by item id, renamed for the reply form. Excludes files."""
        self.edited: Values = {}
        """The values that the user changed, by field name; None for an emptied field."""
        self._present: Values = {}
        self._seen: dict[str, str] = {}
        for item in (item for letter in case.deficiencies for item in letter.items):
            view = known.get(item.target) if item.code == "correct_field" else None
            if view and view.type != "attachment" and not view.touches:
                name = f"answers.{item.item_id}.value"
                own = {"name": name, "required": False, "shown_when": {}, "required_when": {}}
                self.fields[item.item_id] = view.model_copy(update=own)
                self._present[name] = case.values.get(item.target)

    def read(self, form: PostedForm) -> None:
        """Find the posted values that differ from what the page was prefilled with."""
        for item_id, view in self.fields.items():
            value, seen = read_field(form, view) or None, form.text(f"answers.{item_id}.seen")
            if _version(view, value) != (seen or _version(view, None)):
                self.edited[view.name], self._seen[view.name] = value, seen

    def check(self) -> None:
        """Raise InvalidRequest for an emptied field, or an answer that has changed meanwhile.

        The form that is shown next restores the former, and may overwrite the latter.
        """
        errors = []
        for view in (each for each in self.fields.values() if each.name in self.edited):
            seen = self._seen.pop(view.name)
            if self.edited[view.name] is None:
                del self.edited[view.name]
                errors.append(FieldError(field=view.name, code="correction_emptied"))
            elif seen and seen != _version(view, self._present[view.name]):
                errors.append(FieldError(field=view.name, code="corrected_meanwhile"))
        if errors:
            raise InvalidRequest(errors=errors)

    def show(self, problem: Problem | None = None) -> dict[str, ShownCorrection]:
        """Prepare the fields by item id."""
        return {
            item_id: ShownCorrection(
                show_field(view, self._present | self.edited, {}, problem),
                self._seen.get(view.name) or _version(view, self._present[view.name]),
                is_edited=view.name in self.edited,
            )
            for item_id, view in self.fields.items()
        }


def _version(view: FieldView, value: Any) -> str:
    """Hash a value as its inputs show it, so that a stored and a posted value can be compared."""
    shown = show_field(view, {view.name: value}, {}, None).value
    if view.type == "properties":
        shown = [[str(row.get(part) or "") for part in VISIBLE_PARTS] for row in shown]
    elif view.type == "choices":
        shown = sorted(shown)
    elif isinstance(shown, str):
        shown = shown.strip().splitlines()
    return version_of({"value": shown})
