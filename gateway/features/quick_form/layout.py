"""Divides a case type's fields among the parts of its one-page form."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import ShownField
from services.cases.contract.types.catalogue import (
    TODAY,
    WIZARD_ONLY,
    CaseTypeView,
    FieldView,
    QuickForm,
)


@dataclass(frozen=True)
class Layout:
    """The fields of a one-page form. Each is in exactly one list."""

    asked: list[ShownField]
    folded: list[ShownField]
    """The other fields, whose answers are summarised above the button that unfolds them."""
    photos: list[ShownField]
    """The attachment fields that are filled by scanning, shown as a list of their files."""


def quick_form_of(case_type: CaseTypeView) -> QuickForm:
    """Return the type's one-page form.

    A form that waited offline may arrive after a version without one was published. Its draft
    then gets a page that asks for the properties and whatever is missing.
    """
    places = [view.name for view in page_fields(case_type) if view.type in ("properties", "case")]
    return case_type.quick or QuickForm(title=case_type.title, ask=places)


def page_fields(case_type: CaseTypeView) -> list[FieldView]:
    """Return the fields that a one-page form can show, in the wizard's order."""
    return [view for view in fields_of(case_type).values() if view.type not in WIZARD_ONLY]


def dated_today(case_type: CaseTypeView, quick: QuickForm) -> list[str]:
    """Return the names of the date fields that are preset to the current day."""
    dates = (view.name for view in page_fields(case_type) if view.type == "date")
    return [name for name in dates if quick.preset.get(name) == TODAY]


def presets(case_type: CaseTypeView, quick: QuickForm, today: date) -> dict[str, Any]:
    """Return the preset answers as of the given day."""
    return quick.preset | dict.fromkeys(dated_today(case_type, quick), today.isoformat())


def arrange(quick: QuickForm, fields: list[ShownField]) -> Layout:
    """Ask for the listed fields, and for any that is missing or invalid."""
    by_name = {each.view.name: each for each in fields}
    scanned = {scan.into for scan in quick.scan.values()} - set(quick.ask)
    others = [each for name, each in by_name.items() if name not in {*quick.ask, *scanned}]
    added = [each for each in others if _needs_attention(each)]
    return Layout(
        asked=[*(by_name[name] for name in quick.ask), *added],
        folded=[each for each in others if each not in added],
        photos=[each for name, each in by_name.items() if name in scanned],
    )


def _needs_attention(field: ShownField) -> bool:
    is_missing = field.shown and field.needed and field.value in ("", [], [{}])
    return is_missing or bool(field.error or field.row_errors)
