"""Writes a case type in its YAML exchange format."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import yaml

LITERAL_TAG = "!text"
"""Marks a string in which `=name` and `{name}` are not references to shared numbers."""
LINE_WIDTH = 120


def to_yaml(content: Mapping[str, Any]) -> str:
    """Return YAML for a case type whose references are resolved; importing it changes no text."""
    return yaml.dump(
        dict(content), Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=LINE_WIDTH
    )


class _Dumper(yaml.SafeDumper):
    """A safe dumper that tags the strings that an import would take for references."""


def _string(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    if text.startswith("=") or "{" in text.replace("{time}", ""):
        return dumper.represent_scalar(LITERAL_TAG, text)
    return dumper.represent_str(text)


_Dumper.add_representer(str, _string)
