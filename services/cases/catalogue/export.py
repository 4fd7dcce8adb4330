"""Writes a case type in its YAML exchange format."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import yaml

LITERAL_TAG = "!text"
"""Marks a string in which `=name` and `{name}` are not references to shared numbers."""
LINE_WIDTH = 120
_ESCAPES = {ord(each): f"\\u{ord(each):04X}" for each in "\ufffdÃ\x85\u2028\u2029"}
"""Characters that an import would take for a wrong encoding or a line break."""


def to_yaml(content: Mapping[str, Any]) -> str:
    """Return YAML for a case type whose references are resolved; importing it changes no text."""
    written = yaml.dump(
        dict(content), Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=LINE_WIDTH
    )
    return written.translate(_ESCAPES)


class _Dumper(yaml.SafeDumper):
    """A safe dumper that tags the strings that an import would take for references."""


def _string(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    is_literal = text.startswith("=") or "{" in text.replace("{time}", "")
    tag = LITERAL_TAG if is_literal else "tag:yaml.org,2002:str"
    return dumper.represent_scalar(tag, text, '"' if text != text.translate(_ESCAPES) else None)


_Dumper.add_representer(str, _string)
