"""A YAML loader that records line numbers, so that validation errors can cite them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

import yaml

from services.cases.catalogue.export import LITERAL_TAG
from services.cases.contract.types.enums import FaultCode

Path = tuple[str | int, ...]
MISDECODED = re.compile("[\ufffd\0]|Ã[¥¦¸…†\u02dc]")
"""What remains of other encodings that were read as UTF-8, and of UTF-8 read as Windows-1252."""
_DECIMAL = re.compile(r"[-+]?[0-9_]*(?:\.[0-9_]*)?(?:[eE][-+]?[0-9]+)?")
_LARGEST_NUMBER = 1e15
_TAG = "tag:yaml.org,2002:"


class InvalidYaml(Exception):
    """The text cannot be read, or would be read as something that its author did not mean."""

    def __init__(self, code: FaultCode, line: int | None, **facts: str) -> None:
        super().__init__(code)
        self.code, self.line, self.facts = code, line, facts


class LiteralText(str):
    """A string tagged `!text`, in which references are not resolved."""

    __slots__ = ()


class MappingWithLines(dict[str, Any]):
    """A YAML mapping that records its own first line and the line of each key."""

    line: int = 0
    lines: Mapping[str, int] = {}


def at_same_lines(origin: Mapping[str, Any], content: Mapping[str, Any]) -> MappingWithLines:
    """Return `content` as a mapping with the line numbers of `origin`."""
    mapping = MappingWithLines(content)
    if isinstance(origin, MappingWithLines):
        mapping.line, mapping.lines = origin.line, origin.lines
    return mapping


def load(text: str) -> Any:
    """Parse YAML into plain values and `MappingWithLines` objects. Raises InvalidYaml."""
    checks: dict[FaultCode, re.Pattern[str]] = {
        "not_utf8": MISDECODED,
        "not_yaml": yaml.reader.Reader.NON_PRINTABLE,
    }
    for code, pattern in checks.items():
        if found := pattern.search(text):
            raise InvalidYaml(code, text.count("\n", 0, found.start()) + 1)
    try:
        return yaml.load(text, Loader=_Loader)  # noqa: S506 - a SafeLoader that remembers lines
    except (yaml.YAMLError, RecursionError) as problem:
        mark = getattr(problem, "problem_mark", None)
        raise InvalidYaml("not_yaml", mark.line + 1 if mark else None) from None


def line_of(source: Any, path: Path) -> int | None:
    """Return the line of the deepest part of a path that has a known line, or None."""
    line = None
    for part in path:
        if isinstance(source, MappingWithLines):
            line = source.lines.get(str(part)) or source.line or line
        try:
            source = source[part]
        except KeyError, IndexError, TypeError:
            return line
    return (source.line or line) if isinstance(source, MappingWithLines) else line


def place_of(source: Any, path: Path) -> str:
    """Format a path with names in place of list indexes, such as `steps.work.fields.kind`."""
    names: list[str] = []
    for part in path:
        try:
            source = source[part]
        except KeyError, IndexError, TypeError:
            source = None
        known = source if isinstance(source, dict) and isinstance(part, int) else {}
        names.append(str(known.get("name") or known.get("key") or known.get("value") or part))
    return ".".join(names)


class _Loader(yaml.CSafeLoader):
    """A safe YAML loader, which cannot construct Python objects.

    Uses libyaml, which is six times faster.
    """


def _mapping(loader: _Loader, node: yaml.MappingNode) -> MappingWithLines:
    seen = set()
    for key, _ in node.value:
        if (name := str(key.value)) in seen and name != "<<":
            raise _invalid("repeated_key", key)
        seen.add(name)
    plain = loader.construct_mapping(node, deep=True)
    mapping = MappingWithLines({str(key): part for key, part in plain.items()})
    mapping.line = node.start_mark.line + 1
    mapping.lines = {str(key.value): key.start_mark.line + 1 for key, _ in node.value}
    return mapping


def _string(loader: _Loader, node: yaml.ScalarNode) -> str:
    text = str(loader.construct_scalar(node))
    if "\0" in text:  # from an escape; PostgreSQL cannot store it
        raise InvalidYaml("wrong_value", node.start_mark.line + 1)
    return LiteralText(text) if node.tag == LITERAL_TAG else text


def _number(loader: _Loader, node: yaml.ScalarNode) -> float | str:
    """Read a decimal number. YAML 1.1 would make 8 of `010`, and 90 of `1:30`."""
    text = str(loader.construct_scalar(node))
    if not _DECIMAL.fullmatch(text):
        return text
    with suppress(ValueError):
        if abs(number := float(text)) < _LARGEST_NUMBER:
            return int(number) if node.tag.endswith("int") else number
    raise _invalid("wrong_value", node)


def _timestamp(loader: _Loader, node: yaml.ScalarNode) -> Any:
    try:
        return loader.construct_yaml_timestamp(node)
    except ValueError, AttributeError:
        raise _invalid("impossible_date", node) from None


def _invalid(code: FaultCode, node: yaml.Node) -> InvalidYaml:
    return InvalidYaml(code, node.start_mark.line + 1, name=str(node.value)[:100])


_Loader.add_constructor(f"{_TAG}map", _mapping)
_Loader.add_constructor(f"{_TAG}int", _number)
_Loader.add_constructor(f"{_TAG}float", _number)
_Loader.add_constructor(f"{_TAG}timestamp", _timestamp)
_Loader.add_constructor(f"{_TAG}str", _string)
_Loader.add_constructor(LITERAL_TAG, _string)
