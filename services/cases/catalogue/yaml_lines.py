"""A YAML loader that records line numbers, so that validation errors can cite them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import yaml

from services.cases.catalogue.export import LITERAL_TAG

Path = tuple[str | int, ...]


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
    """Parse YAML into plain values and `MappingWithLines` objects. Raises yaml.YAMLError."""
    return yaml.load(text, Loader=_Loader)  # noqa: S506 - a SafeLoader that also remembers lines


def line_of(source: Any, path: Path) -> int | None:
    """Return the line of the deepest part of a path that has a known line, or None."""
    line = None
    for part in path:
        if isinstance(source, MappingWithLines):
            line = source.lines.get(str(part)) or source.line or line
        try:
            source = source[part]
        except (KeyError, IndexError, TypeError):
            return line
    return (source.line or line) if isinstance(source, MappingWithLines) else line


def place_of(source: Any, path: Path) -> str:
    """Format a path with names in place of list indexes, such as `steps.work.fields.kind`."""
    names: list[str] = []
    for part in path:
        try:
            source = source[part]
        except (KeyError, IndexError, TypeError):
            source = None
        known = source if isinstance(source, dict) and isinstance(part, int) else {}
        names.append(str(known.get("name") or known.get("key") or known.get("value") or part))
    return ".".join(names)


class _Loader(yaml.CSafeLoader):
    """A safe YAML loader, which cannot construct Python objects.

    Uses libyaml, which is six times faster.
    """


def _mapping(loader: _Loader, node: yaml.MappingNode) -> MappingWithLines:
    plain = loader.construct_mapping(node, deep=True)
    mapping = MappingWithLines({str(key): part for key, part in plain.items()})
    mapping.line = node.start_mark.line + 1
    mapping.lines = {str(key.value): key.start_mark.line + 1 for key, _ in node.value}
    return mapping


def _literal(loader: _Loader, node: yaml.ScalarNode) -> LiteralText:
    return LiteralText(loader.construct_scalar(node))


_Loader.add_constructor("tag:yaml.org,2002:map", _mapping)
_Loader.add_constructor(LITERAL_TAG, _literal)
