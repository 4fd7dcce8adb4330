"""Comparison of two versions of a case type, reported with their form labels."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import yaml

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values
from services.cases.contract.errors import InvalidForm
from services.cases.contract.meanings import affected, redefined
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.enums import ChangeKind
from services.cases.contract.types.publishing import NewerVersion, TypeChange

COMPARED_ATTRIBUTES: Mapping[ChangeKind, tuple[str, ...]] = {
    "type_changed": ("type", "whole", "kind", "accept", "refers_to", "effect", "touches", "role"),
    "conditions_changed": ("shown_when", "required_when"),
    "choices_changed": ("choices", "columns"),
    "limits_changed": ("minimum", "maximum", "max_length", "unit", "fewest", "most"),
    "words_changed": ("label", "help"),
}
"""Field attributes compared for each kind of change; `required` has its own kinds of change."""
NOT_TERMS = frozenset({"code", "version", "steps", "rules"})
NON_BINDING_TERMS = frozenset(
    {
        "order",
        "topic",
        "title",
        "summary",
        "for_whom",
        "how_long",
        "manual",
        "old_names",
        "keywords",
        "preconditions",
        "quick",
        "work",
        "approval",
        "decision",
    }
)
"""Case type keys whose change does not force drafts to upgrade: descriptions, and terms that apply
after the decision.
"""
MAX_VALUE_LENGTH = 300
"""Maximum characters in a change's `before` or `after` text; longer text is truncated."""


def changes(old: CaseType, new: CaseType) -> list[TypeChange]:
    """Return all differences between two versions, fields first, in the order of the new form."""
    return [*_fields(old, new), *_rules(old, new), *_terms(old, new)]


def requires_renewal(old: CaseType, new: CaseType) -> bool:
    """Return whether drafts must upgrade because fields, eligibility or terms changed, not just
    wording or the division into steps.
    """
    return any(
        change.field not in NON_BINDING_TERMS if change.kind == "terms_changed" else True
        for change in changes(old, new)
        if change.kind not in {"words_changed", "field_moved"}
    )


def newer_version(begun: CaseType, newest: CaseType, values: Values) -> NewerVersion:
    """Describe the effect of upgrading a draft to the newest version of its case type."""
    return NewerVersion(
        binding=requires_renewal(begun, newest),
        version=newest.definition.version,
        changes=changes(begun, newest),
        dropped=[
            begun.fields[name].label if name in begun.fields else {"nb": name}
            for name in dropped(begun, newest, values)
        ],
    )


def dropped(old: CaseType, new: CaseType, values: Values) -> list[str]:
    """Return the names of the answers that the new version rejects or gives another meaning."""
    changed = affected(values, redefined(old.definition, new.definition))
    return [name for name in values if name in changed or not _accepts(new, name, values[name])]


def _accepts(new: CaseType, name: str, value: Any) -> bool:
    try:
        new.normalise({name: value})
    except InvalidForm:
        return False
    return True


def _fields(old: CaseType, new: CaseType) -> Iterator[TypeChange]:
    for name, field in new.fields.items():
        before = old.fields.get(name)
        if before is None:
            kind: ChangeKind = "now_required" if field.required else "field_added"
            yield TypeChange(kind=kind, field=name, label=field.label)
        else:
            yield from _field(old, new, before, field)
    for name, field in old.fields.items():
        if name not in new.fields:
            yield TypeChange(kind="field_removed", field=name, label=field.label)


def _field(
    old: CaseType, new: CaseType, before: FieldView, after: FieldView
) -> Iterator[TypeChange]:
    if before.required != after.required:
        kind: ChangeKind = "now_required" if after.required else "no_longer_required"
        yield TypeChange(kind=kind, field=after.name, label=after.label)
    if old.definition.step_of(after.name) != new.definition.step_of(after.name):
        yield TypeChange(kind="field_moved", field=after.name, label=after.label)
    for kind, parts in COMPARED_ATTRIBUTES.items():
        was, is_now = _attributes(before, parts), _attributes(after, parts)
        if was != is_now:
            yield TypeChange(
                kind=kind,
                field=after.name,
                label=after.label,
                before=_render(was),
                after=_render(is_now),
            )


def _rules(old: CaseType, new: CaseType) -> Iterator[TypeChange]:
    was = [rule.model_dump(exclude_defaults=True) for rule in old.definition.rules]
    is_now = [rule.model_dump(exclude_defaults=True) for rule in new.definition.rules]
    if was != is_now:
        yield TypeChange(
            kind="rules_changed", field="rules", before=_render(was), after=_render(is_now)
        )


def _terms(old: CaseType, new: CaseType) -> Iterator[TypeChange]:
    """Yield changes outside the form, such as titles, deadline, eligibility and opening period."""
    for name in sorted({*old.source, *new.source} - NOT_TERMS):
        was, is_now = old.source.get(name), new.source.get(name)
        if was != is_now:
            yield TypeChange(
                kind="terms_changed", field=name, before=_render(was), after=_render(is_now)
            )


def _attributes(field: FieldView, parts: tuple[str, ...]) -> dict[str, Any]:
    return field.model_dump(mode="json", include=set(parts), exclude_defaults=True)


def _render(side: Any) -> str:
    """Render a value as it appears in a case type's YAML, truncated for display."""
    if side is None or side == {}:
        return ""
    text = side if isinstance(side, str) else _to_yaml(side)
    return text if len(text) <= MAX_VALUE_LENGTH else f"{text[: MAX_VALUE_LENGTH - 1]}…"


def _to_yaml(side: Any) -> str:
    written: str = yaml.safe_dump(side, allow_unicode=True, sort_keys=False)
    return written.strip()
