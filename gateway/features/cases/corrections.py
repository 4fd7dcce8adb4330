"""The fields of the reply to a deficiency letter: those it asks about, and others the firm adds."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from gateway.platform.problem import Problem
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import VISIBLE_PARTS, ShownField, read_field, show_field
from gateway.ui.forms import PostedForm
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView, FieldView
from services.chassis.messages import FieldError, InvalidRequest, version_of

Values = dict[str, Any]
OTHER = "other-"
"""With a field's name, this takes the place of an item's id for a field that the firm adds."""


@dataclass(frozen=True)
class ShownCorrection:
    """An item's field, ready for rendering."""

    field: ShownField
    seen: str
    """The version of the answer that the user starts from."""
    is_edited: bool
    is_added: bool


class Corrections:
    """The fields of a reply form, each prefilled with the case's present answer."""

    def __init__(self, case: CaseView, case_type: CaseTypeView) -> None:
        self._known, self._case = fields_of(case_type), case
        self._names: dict[str, str] = {}
        self.fields: dict[str, FieldView] = {}
        """The fields by item id, renamed for the reply form. Excludes files."""
        self.edited: Values = {}
        """The values that the user changed, by field name; None for an emptied field."""
        self._present: Values = {}
        self._seen: dict[str, str] = {}
        for item in (item for letter in case.deficiencies for item in letter.items):
            view = self._known.get(item.target) if item.code == "correct_field" else None
            if view and view.type != "attachment" and not view.touches:
                self._add(item.item_id, view)

    def _add(self, key: str, view: FieldView) -> None:
        name = f"answers.{key}.value"
        own = {"name": name, "required": True, "shown_when": {}, "required_when": {}}
        self.fields[key], self._names[key] = view.model_copy(update=own), view.name
        self._present[name] = self._case.values.get(view.name)

    def add_other(self, name: str) -> None:
        """Add a field that the letter does not ask about, if the firm may change it."""
        if name in self._known and self._known[name].is_correctable:
            self._add(OTHER + name, self._known[name])

    @property
    def choices(self) -> list[FieldView]:
        """The fields that the firm can add: those that apply, and are not in the form already."""
        items = (item for letter in self._case.deficiencies for item in letter.items)
        closed = {item.item_id for item in items if item.state != "open"}
        taken = {name for key, name in self._names.items() if key not in closed}
        return [
            view
            for name, view in self._known.items()
            if view.is_correctable
            and name not in taken
            and show_field(view, self._case.values, {}, None).shown
        ]

    @property
    def other_values(self) -> Values:
        """The changed values of the added fields, by their names in the case's form."""
        return {
            self._names[key]: self.edited[view.name]
            for key, view in self.fields.items()
            if key.startswith(OTHER) and view.name in self.edited
        }

    def read(self, form: PostedForm) -> None:
        """Find the posted values that differ from what the page was prefilled with."""
        for name in self._known:
            if form.text(f"answers.{OTHER}{name}.seen"):
                self.add_other(name)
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
                replace(
                    show_field(view, self._present | self.edited, {}, problem),
                    source=self._names[item_id],
                ),
                self._seen.get(view.name) or _version(view, self._present[view.name]),
                is_edited=view.name in self.edited,
                is_added=item_id.startswith(OTHER),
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
