"""Semantic checks of a case type's one-page form (the key `quick`)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel, ValidationError

from services.cases.catalogue.answers import form_model
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.faults import fault
from services.cases.catalogue.form_check import Values, condition_holds, required, visible
from services.cases.contract.types.catalogue import TODAY, WIZARD_ONLY, FieldView, QuickForm
from services.cases.contract.types.publishing import Fault

Fields = dict[str, FieldView]
NEVER_PRESET = WIZARD_ONLY | {"properties", "case", "attachment"}
"""Field types whose answer belongs to one case."""


def faults(definition: CaseTypeDefinition, source: Any) -> list[Fault]:
    """Return the errors in the one-page form of an otherwise valid case type."""
    quick = definition.quick
    if quick is None:
        return []
    fields = {field.name: field for field in definition.fields()}
    if misnamed := list(_names(quick, fields, source)):
        return misnamed
    model = form_model(definition)
    presets = {name: _preset(model, fields[name], value) for name, value in quick.preset.items()}
    invalid = [
        fault("quick_preset", source, ("quick", "preset", name), field=name)
        for name, value in presets.items()
        if value is None
    ]
    return [
        *(invalid or _visibility(quick, fields, visible(fields.values(), presets), source)),
        *_scans(quick, fields, source),
    ]


def _names(quick: QuickForm, fields: Fields, source: Any) -> Iterator[Fault]:
    for key, names in (("ask", quick.ask), ("preset", quick.preset), ("scan", quick.scan)):
        for name in names:
            if name not in fields:
                yield fault("quick_unknown_field", source, ("quick", key), field=name)
    for name, count in Counter(quick.ask).items():
        if count > 1:
            yield fault("stands_twice", source, ("quick", "ask"), name=name)


def _preset(model: type[BaseModel], field: FieldView, value: Any) -> Any:
    """Return a preset in stored form, or None if the field cannot have it."""
    if field.type in NEVER_PRESET:
        return None
    if field.type == "date" and value == TODAY:
        return value
    try:
        return model.model_validate({field.name: value}).model_dump(mode="json")[field.name]
    except ValidationError:
        return None


def _visibility(quick: QuickForm, fields: Fields, shown: Values, source: Any) -> Iterator[Fault]:
    """Check that the presets hide no listed field, and require none that only the wizard has."""
    for key, names in (("ask", quick.ask), ("preset", quick.preset)):
        for name in names:
            fixed = {
                other: values
                for other, values in fields[name].shown_when.items()
                if other not in quick.ask
            }
            if not condition_holds(fixed, shown):
                yield fault("quick_hidden", source, ("quick", key), field=name)
    for name, field in fields.items():
        if field.type in WIZARD_ONLY and (name in quick.ask or required(field, shown)):
            yield fault("quick_field_type", source, ("quick", "ask"), field=name)


def _scans(quick: QuickForm, fields: Fields, source: Any) -> Iterator[Fault]:
    for name, scan in quick.scan.items():
        path = ("quick", "scan", name)
        if fields[name].type != "text" or name not in quick.ask:
            yield fault("quick_scan", source, path, field=name)
        if scan.into not in fields or "image/jpeg" not in fields[scan.into].accept:
            yield fault("quick_scan_into", source, (*path, "into"), field=scan.into)
