"""Bokmål as the fallback for a case type's missing translations."""

from __future__ import annotations

from typing import Any

LANGUAGES = ("nb", "nn", "en")


def with_fallback(node: Any) -> Any:
    """Return a copy of a case type, or part of one, in which every text has all three languages."""
    if isinstance(node, list):
        return [with_fallback(part) for part in node]
    if not isinstance(node, dict):
        return node
    if isinstance(node.get("nb"), str) and node.keys() <= {*LANGUAGES}:
        return {**node, **{code: node.get(code) or node["nb"] for code in LANGUAGES}}
    return {key: with_fallback(part) for key, part in node.items()}
