"""Pure functions that compare submitted versions of a form and apply file changes to it."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

Form = Mapping[str, Any]


def changed_fields(
    before: Form, after: Form, order: Iterable[str], attachments: Collection[str]
) -> list[tuple[str, Any, Any]]:
    """Return (field, old value, new value) for each changed field, in form order, excluding
    attachments.
    """
    return [
        (name, before.get(name), after.get(name))
        for name in order
        if name not in attachments and before.get(name) != after.get(name)
    ]


def files_of(form: Form, beside: Sequence[str], attachments: Collection[str]) -> dict[str, str]:
    """Map each document id to its form field, or to an empty string for a file outside the form."""
    inside = {document_id: name for name in attachments for document_id in form.get(name) or []}
    return {**dict.fromkeys(beside, ""), **inside}


def with_files(
    form: Form,
    target: str,
    files: Sequence[str],
    attachments: Collection[str],
    *,
    instead: bool = False,
) -> Form:
    """Return the form with `files` placed at a deficiency item's target.

    If the target is a file, they replace it. If it is a field, they are appended, or replace its
    files when `instead` is set.
    """
    if not files:
        return form
    if target in attachments:
        others = [each for each in form.get(target) or [] if each not in files and not instead]
        return {**form, target: [*others, *files]}
    changed = dict(form)
    for name in attachments:
        there = list(form.get(name) or [])
        if target in there:
            at = there.index(target)
            rest = [each for each in there[at + 1 :] if each not in files]
            changed[name] = [*there[:at], *files, *rest]
    return changed


def without_files(
    form: Form, gone: Collection[str], attachments: Collection[str]
) -> dict[str, Any]:
    """Return the form without the given files, omitting attachment fields that become empty."""
    left = {
        name: [each for each in value if each not in gone] if name in attachments else value
        for name, value in form.items()
    }
    return {name: value for name, value in left.items() if value or name not in attachments}
