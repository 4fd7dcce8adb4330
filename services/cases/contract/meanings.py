"""Whether an answer means the same in two forms.

A path names a question, column or choice: `depth`, `ground.clay`, `pipes.material.pe`.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, Protocol

from services.cases.contract.types.catalogue import FieldView, StepView

FIRST_UTILITY_VERSION = 1001
"""First version number for a utility's own versions, clear of future built-in versions."""
DEFINED_BY_WORDING = frozenset({"yes_no", "choice", "choices", "number", "date"})
"""Field types whose answer says nothing without its question, unlike a text, file or drawing."""


class VersionedForm(Protocol):
    """One version of a case type."""

    @property
    def version(self) -> int:
        """The version number."""

    @property
    def steps(self) -> list[StepView]:
        """The steps of the form."""


def paths_in(form: VersionedForm) -> set[str]:
    """Return the path of every question, column and choice."""
    return set(_meanings(form, by_wording=False))


def redefined(old: VersionedForm, new: VersionedForm) -> set[str]:
    """Return the paths in `old` that `new` lacks, or has with another type, unit or wording.

    Wording is not compared between built-in versions, which never reuse a name.
    """
    by_wording = max(old.version, new.version) >= FIRST_UTILITY_VERSION
    before, after = (_meanings(each, by_wording=by_wording) for each in (old, new))
    return {path for path, meaning in before.items() if after.get(path) != meaning}


def affected(answers: Mapping[str, Any], paths: Collection[str]) -> list[str]:
    """Return the names of the answers, or of a condition's entries, that use one of the paths."""
    return [name for name in answers if any(each in paths for each in _used(name, answers[name]))]


def _used(path: str, value: Any) -> Iterator[str]:
    if isinstance(value, list):
        for each in value:
            yield from _used(path, each)
    elif isinstance(value, dict):
        for column, cell in value.items():
            if used := list(_used(f"{path}.{column}", cell)):
                yield from (path, *used)
    elif value not in (None, ""):
        yield from (path, f"{path}.{value}")


def _meanings(form: VersionedForm, *, by_wording: bool) -> dict[str, object]:
    def walk(fields: Iterable[FieldView], prefix: str) -> Iterator[tuple[str, object]]:
        for field in fields:
            path, kind = prefix + field.name, field.type.removeprefix("long_")
            wording = by_wording and kind in DEFINED_BY_WORDING and _plain(field.label.get("nb"))
            unit = unicodedata.normalize("NFKC", field.unit)
            yield path, (kind, unit, field.kind, field.touches, wording)
            for choice in field.choices:
                yield f"{path}.{choice.value}", by_wording and _plain(choice.label.get("nb"))
            yield from walk(field.columns, f"{path}.")

    return dict(walk((field for step in form.steps for field in step.fields), ""))


def _plain(label: str | None) -> str:
    """Return a label without differences in case, spacing and final punctuation."""
    return " ".join((label or "").casefold().rstrip(".:?! ").split())
