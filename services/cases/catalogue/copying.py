"""Copying of answers from one case's form to another, possibly of a newer version or another
type.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.prefill import prefill
from services.cases.contract.errors import InvalidForm
from services.cases.contract.meanings import affected, redefined
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import Dropped, DropReason

Values = dict[str, Any]


@dataclass
class CopiedAnswers:
    """The answers copied to a new form, and those that were dropped."""

    values: Values = field(default_factory=dict)
    dropped: list[Dropped] = field(default_factory=list)


def copy_answers(source: CaseType, form: Values, target: CaseType, today: date) -> CopiedAnswers:
    """Copy each technical answer that is valid, and means the same, in the target form.

    Attachments and the answers under `not_copied` in prefill.yaml are dropped. So are past dates,
    except a certificate's, since a stale start date could go unnoticed.
    """
    copied = CopiedAnswers()
    changed = affected(form, redefined(source.definition, target.definition))
    for name, value in source.visible(form).items():
        reason = _drop_reason(source, name, value, target, today)
        if reason is None and name in changed:
            reason = "does_not_fit"
        if reason is None:
            copied.values |= target.normalise({name: value})
        else:
            label = source.fields[name].label
            copied.dropped.append(Dropped(field=name, label=label, reason=reason))
    return copied


def copy_title(title: str, place: str, form: Values) -> str:
    """Return the title of a copy: empty if it names the address or an answer that is not copied."""
    names = [name for group in prefill().not_copied.values() for name in group]
    specific = [each for each in (place, *map(form.get, names)) if each and isinstance(each, str)]
    return "" if any(each.casefold() in title.casefold() for each in specific) else title


def _drop_reason(
    source: CaseType, name: str, value: Any, target: CaseType, today: date
) -> DropReason | None:
    if source.fields[name].type == "attachment":
        return "attachment"
    if name not in target.fields:
        return "gone"
    for reason, names in prefill().not_copied.items():
        if (source.fields[name].role or name) in names:
            return reason
    if _has_passed(target.fields[name], value, today):
        return "date_passed"
    try:
        target.normalise({name: value})
    except InvalidForm:
        return "does_not_fit"
    return None


def _has_passed(requested: FieldView, value: Any, today: date) -> bool:
    planned = requested.type == "date" and requested.role != prefill().person.certificate_date
    return planned and str(value) < today.isoformat()


def fitting_answers(
    roles: list[str], answers: Values, target: CaseType
) -> Iterator[tuple[str, Any]]:
    """Yield the answers, given by role, that are valid in the target form, with its field names."""
    for role in roles:
        field, value = target.field(role), answers.get(role)
        if value is None or field is None:
            continue
        try:
            yield field.name, target.normalise({field.name: value})[field.name]
        except InvalidForm:
            continue
