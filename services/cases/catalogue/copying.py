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
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import Dropped, DropReason

Values = dict[str, Any]


@dataclass
class CopiedAnswers:
    """The answers copied to a new form, and those that were dropped."""

    values: Values = field(default_factory=dict)
    dropped: list[Dropped] = field(default_factory=list)


def copy_answers(source: CaseType, form: Values, target: CaseType, today: date) -> CopiedAnswers:
    """Copy each answer that is valid in the target form. Attachments are never copied.

    Past dates are dropped, since a stale start date could go unnoticed. Dates that are the same
    from job to job, such as a certificate's, are copied.
    """
    copied = CopiedAnswers()
    for name, value in source.visible(form).items():
        reason = _drop_reason(source, name, value, target, today)
        if reason is None:
            copied.values |= target.normalise({name: value})
        else:
            label = source.fields[name].label
            copied.dropped.append(Dropped(field=name, label=label, reason=reason))
    return copied


def _drop_reason(
    source: CaseType, name: str, value: Any, target: CaseType, today: date
) -> DropReason | None:
    if source.fields[name].type == "attachment":
        return "attachment"
    if name not in target.fields:
        return "gone"
    if _has_passed(target.fields[name], value, today):
        return "date_passed"
    try:
        target.normalise({name: value})
    except InvalidForm:
        return "does_not_fit"
    return None


def _has_passed(asked: FieldView, value: Any, today: date) -> bool:
    planned = asked.type == "date" and asked.name not in prefill().last
    return planned and str(value) < today.isoformat()


def fitting_answers(names: list[str], form: Values, target: CaseType) -> Iterator[tuple[str, Any]]:
    """Yield the named fields' answers that are valid in the target form."""
    for name in names:
        value = form.get(name)
        if value is None or name not in target.fields:
            continue
        try:
            yield name, target.normalise({name: value})[name]
        except InvalidForm:
            continue
