"""Divides a case type's fields among the parts of its one-page form."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from pathlib import PurePath
from typing import Any

from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import ShownField, show_field
from services.cases.contract.types.catalogue import (
    TODAY,
    WIZARD_ONLY,
    CaseTypeView,
    FieldView,
    QuickForm,
    ScannedField,
)
from services.chassis.messages import FieldError
from services.documents.contract.types import DocumentView


@dataclass(frozen=True)
class Layout:
    """The fields of a one-page form. Each is in exactly one list."""

    asked: list[ShownField]
    folded: list[ShownField]
    """The other fields, whose answers are summarised above the button that unfolds them."""
    photos: list[ShownField]
    """The attachment fields that are filled by scanning."""
    scans: dict[str, ScannedField]
    """The scanned fields, in the page's order."""

    def first_scan(self, into: str) -> str:
        """Return the scanned field at which an attachment field's errors are shown."""
        return next(name for name, scan in self.scans.items() if scan.into == into)

    def files_of(self, photos: ShownField, scanned: str) -> list[DocumentView | str]:
        """Return the photos taken for a scanned field, or the other files if the name is empty."""
        fields = {
            x.title["nb"]: name for name, x in self.scans.items() if x.into == photos.view.name
        }
        return [
            file
            for file in photos.files
            if fields.get(PurePath(getattr(file, "filename", "")).stem, "") == scanned
        ]


def quick_form_of(case_type: CaseTypeView) -> QuickForm:
    """Return the type's one-page form.

    A form that waited offline may arrive after a version without one was published. Its draft
    then gets a page that asks for the properties and whatever is missing.
    """
    places = [view.name for view in page_fields(case_type) if view.type in ("properties", "case")]
    return case_type.quick or QuickForm(title=case_type.title, ask=places)


def page_fields(case_type: CaseTypeView) -> list[FieldView]:
    """Return the fields that a one-page form can show, in the wizard's order.

    A scanned number is required here. If the wizard lets it be sent later, its help text may say
    so, and is left out.
    """
    scanned = case_type.quick.scan if case_type.quick else {}
    return [
        view.model_copy(update={"required": True, "help": None})
        if view.name in scanned and not view.required
        else view
        for view in fields_of(case_type).values()
        if view.type not in WIZARD_ONLY
    ]


def missing_scans(case_type: CaseTypeView, values: dict[str, Any]) -> list[FieldError]:
    """Return an error for each empty number that only the one-page form requires."""
    views = fields_of(case_type)
    fields = (show_field(views[name], values, {}, None) for name in quick_form_of(case_type).scan)
    return [
        FieldError(field=each.view.name, code="required")
        for each in fields
        if each.shown and not (each.needed or each.value)
    ]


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
        scans={name: quick.scan[name] for name in quick.ask if name in quick.scan},
    )


def _needs_attention(field: ShownField) -> bool:
    is_missing = field.shown and field.needed and field.value in ("", [], [{}])
    return is_missing or bool(field.error or field.row_errors)
