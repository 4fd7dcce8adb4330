"""Validation of a utility's own wording.

A wording is plain text with `{name}` placeholders. It is only ever passed to `fill`, which replaces
them once and evaluates nothing.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence

from services.chassis.i18n.catalogue import has_stray_brace, placeholders
from services.chassis.i18n.citations import renumber
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.wording import EditableText, TextRole
from services.chassis.text import clean_line, clean_text

MAX_LENGTHS: Mapping[TextRole, int] = {
    "sms": 480,
    "subject": 150,
    "body": 4000,
    "action": 60,
    "title": 120,
    "heading": 120,
    "paragraph": 2000,
}
MULTILINE: frozenset[TextRole] = frozenset({"sms", "body", "paragraph"})
MIN_STATUTORY_WORDS = 4
_JOINED_LINK = re.compile(r"\w\{link\}|\{link\}\S")
_CITATION = re.compile(r"(?:§|sections?) ?(\d{1,3})(?: (?:og|and|til|to) (\d{1,3}))?")
_NUMBER = re.compile(r"\d+")


def editable_text(
    name: str,
    role: TextRole,
    default: str,
    *,
    extra: Iterable[str] = (),
    optional: Iterable[str] = (),
    statutory: bool = False,
) -> EditableText:
    """Describe a text that must use its default's placeholders, except the `optional` ones.

    It may also use those in `extra`.
    """
    used = placeholders(default)
    return EditableText(
        name=name,
        role=role,
        default=_normalised(role, default),
        placeholders=sorted(used.union(extra)),
        required=sorted(used.difference(optional)),
        max_length=MAX_LENGTHS[role],
        statutory=statutory,
    )


def validated(editable: Sequence[EditableText], texts: Mapping[str, str]) -> dict[str, str]:
    """Return the normalised texts that differ from their defaults.

    Raises InvalidRequest with one error for each faulty text.
    """
    rules = {each.name: each for each in editable}
    errors = [_error(name, "wording_not_editable") for name in texts if name not in rules]
    given = {name: _normalised(rules[name].role, texts[name]) for name in rules if name in texts}
    errors += [error for name, text in given.items() if (error := find_error(rules[name], text))]
    if errors:
        raise InvalidRequest(errors=errors)
    return {name: text for name, text in given.items() if text != rules[name].default}


def usable(editable: Sequence[EditableText], stored: object) -> dict[str, str]:
    """Return the stored texts that are valid now, since a release can change the placeholders.

    Never raises: the caller uses the default for any text that is left out.
    """
    if not isinstance(stored, Mapping):
        return {}
    return {
        each.name: text
        for each in editable
        if isinstance(own := stored.get(each.name), str)
        and find_error(
            each, text := renumber(own, each.default) if _sections(each.default) else own
        )
        is None
    }


def find_error(rule: EditableText, text: str) -> FieldError | None:
    """Return the first thing that is wrong with a text, if any."""
    used = placeholders(text)
    unknown, missing = used.difference(rule.placeholders), set(rule.required) - used
    uncited = _sections(rule.default).difference(_NUMBER.findall(text)) if rule.statutory else ()
    is_emptied = rule.statutory and len(text.split()) < MIN_STATUTORY_WORDS
    checks: list[tuple[object, str, dict[str, object]]] = [
        (is_emptied, "wording_statutory", {}),
        (not text.strip(), "wording_empty", {}),
        (len(text) > rule.max_length, "string_too_long", {"max_length": rule.max_length}),
        (has_stray_brace(text), "wording_brace", {}),
        (unknown, "wording_unknown_placeholder", {"names": _listed(unknown)}),
        (missing, "wording_missing_placeholder", {"names": _listed(missing)}),
        (_JOINED_LINK.search(text), "wording_link_joined", {}),
        (uncited, "wording_citation", {"sections": ", ".join(sorted(uncited))}),
    ]
    return next((_error(rule.name, code, **facts) for fails, code, facts in checks if fails), None)


def _sections(text: str) -> set[str]:
    return {number for numbers in _CITATION.findall(text) for number in numbers if number}


def _listed(names: Iterable[str]) -> str:
    return ", ".join(f"{{{name[:40]}}}" for name in sorted(names)[:10])


def _normalised(role: TextRole, text: str) -> str:
    return (clean_text(text) if role in MULTILINE else clean_line(text)).strip()


def _error(name: str, code: str, **facts: object) -> FieldError:
    return FieldError(field=f"texts.{name}", code=code, facts=facts)
