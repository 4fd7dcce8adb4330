"""The translation catalogue: loading from YAML, consistency checks and placeholder filling."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from types import MappingProxyType
from typing import Any

import yaml

from services.chassis.i18n.citations import cite
from services.chassis.i18n.language import LANGUAGES, Language

Texts = Mapping[Language, Mapping[str, str]]
_LEADING: Language = "nb"
_PLACEHOLDER = re.compile(r"\{([a-z][a-z0-9_]*)\}")
"""Matches a plain `{name}` placeholder; attributes, format specs and code are not supported."""


class Catalogue:
    """All user-facing texts by language and key.

    They are plain text: templates must escape them.
    """

    def __init__(self, texts: Texts) -> None:
        self._texts = {
            language: MappingProxyType(dict(texts.get(language, {}))) for language in LANGUAGES
        }

    @classmethod
    def load(cls, folders: Sequence[Path]) -> Catalogue:
        """Load `<folder>/{nb,nn,en}/*.yaml`; nested keys are joined by dots, files add no prefix.

        Raises ValueError for a duplicate key or a non-string value, and FileNotFoundError for a
        missing folder.
        """
        texts: dict[Language, dict[str, str]] = {language: {} for language in LANGUAGES}
        for language, file in _files(folders):
            for key, text in read_texts(file):
                if key in texts[language]:
                    raise ValueError(f"{file.name}: {language} {key} is given twice")
                texts[language][key] = text
        return cls(texts)

    def text(self, key: str, language: Language, /, **values: object) -> str:
        """Return a translation with its `{name}` placeholders filled in.

        A `count` value selects between the plural forms `.one` and `.other`. Unused values are
        ignored. Raises KeyError for a missing key or value; there is no fallback to another
        language.
        """
        texts = self._texts[language]
        if key in texts:
            return fill(cite(texts[key], language), values)
        if "count" in values and f"{key}.other" in texts:
            form = "one" if values["count"] == 1 else "other"
            return fill(texts[f"{key}.{form}"], values)
        raise KeyError(f"no text {key!r} in {language}")

    def has(self, key: str, language: Language = "nb") -> bool:
        """Return whether the key, or both its plural forms, exists in the language."""
        texts = self._texts[language]
        return key in texts or (f"{key}.one" in texts and f"{key}.other" in texts)

    def keys(self, language: Language = "nb") -> frozenset[str]:
        """Return all keys of a language, with `.one` and `.other` forms as separate keys."""
        return frozenset(self._texts[language])

    def problems(self) -> list[str]:
        """Describe each inconsistency between the languages; empty if there is none."""
        return problems(self._texts)

    def bound(self, language: Language) -> BoundTexts:
        """Return a lookup function bound to one language, for templates."""
        return BoundTexts(self, language)


class BoundTexts:
    """Translation lookup in one language: `texts("case.title", number="2023/1")`."""

    def __init__(self, catalogue: Catalogue, language: Language) -> None:
        self._catalogue = catalogue
        self.language = language

    def __call__(self, key: str, /, **values: Any) -> str:
        """Return a translation, like `Catalogue.text`. Raises KeyError."""
        return self._catalogue.text(key, self.language, **values)


def placeholders(text: str) -> frozenset[str]:
    """Return the names of the placeholders in a text."""
    return frozenset(_PLACEHOLDER.findall(text))


def has_stray_brace(text: str) -> bool:
    """Return whether the text has a brace outside a placeholder, which is probably a typo."""
    rest = _PLACEHOLDER.sub("", text)
    return "{" in rest or "}" in rest


def fill(text: str, values: Mapping[str, object]) -> str:
    """Replace each placeholder, without recursion. Raises KeyError for a missing value."""
    if "{" not in text:
        return text
    return _PLACEHOLDER.sub(lambda match: str(values[match[1]]), text)


def _files(folders: Sequence[Path]) -> Iterator[tuple[Language, Path]]:
    for folder in folders:
        if not folder.is_dir():
            raise FileNotFoundError(f"translation folder not found: {folder}")
        for language in LANGUAGES:
            for file in sorted((folder / language).glob("*.yaml")):
                yield language, file


def read_texts(file: Path) -> Iterator[tuple[str, str]]:
    """Yield the dotted keys and texts of a YAML file, in file order.

    Raises ValueError, with the line number, unless the file is nested mappings of strings.
    """
    source = file.read_text(encoding="utf-8")
    try:
        root = yaml.compose(source, Loader=yaml.CBaseLoader)
    except yaml.YAMLError as error:
        raise ValueError(f"{file.name}: not YAML: {error}") from error
    if root is not None:
        yield from _flattened(root, "", file)


def _flattened(node: yaml.Node, key: str, file: Path) -> Iterator[tuple[str, str]]:
    if isinstance(node, yaml.ScalarNode) and key:
        yield key, node.value
    elif isinstance(node, yaml.MappingNode):
        for name, value in node.value:
            path = f"{key}.{name.value}" if key else str(name.value)
            yield from _flattened(value, path, file)
    else:
        line = node.start_mark.line + 1
        raise ValueError(f"{file.name}:{line}: expected a string or a mapping")


def problems(texts: Mapping[Language, Mapping[str, str]]) -> list[str]:
    """List missing, extra or empty texts, bad placeholders or plurals, and stray braces."""
    leading = texts[_LEADING]
    found: list[str] = []
    for language, own in texts.items():
        found += _faulty(language, own)
        if language != _LEADING:
            found += [f"{language} {key}: missing" for key in leading.keys() - own.keys()]
            found += [f"{language} {key}: not in nb" for key in own.keys() - leading.keys()]
            found += _different(language, leading, own)
    return sorted(found)


def _faulty(language: Language, own: Mapping[str, str]) -> Iterator[str]:
    for key, text in own.items():
        if not text.strip():
            yield f"{language} {key}: empty"
        if has_stray_brace(text):
            yield f"{language} {key}: a brace that is not a placeholder"
        if key.endswith(".one") and f"{key.removesuffix('one')}other" not in own:
            yield f"{language} {key}: no .other beside it"


def _different(
    language: Language, leading: Mapping[str, str], own: Mapping[str, str]
) -> Iterator[str]:
    for key in leading.keys() & own.keys():
        if _compared(key, leading[key]) != _compared(key, own[key]):
            yield f"{language} {key}: other placeholders than nb"


def _compared(key: str, text: str) -> frozenset[str]:
    """Return the placeholders to compare; a singular may omit `{count}`, as in `én sak`."""
    names = placeholders(text)
    return names - {"count"} if key.endswith(".one") else names
