"""Check user-facing Norwegian text against the glossary."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from typing import Any

import yaml

from tests.architecture.checks.sources import Source

NORWEGIAN = ("nb", "nn")
NAMES = re.compile(r"/finn-firma|@firma\.no", re.IGNORECASE)
"""Established names that are exempt from the check."""
COMMENT = "[//]"
"""The prefix of a Markdown comment, which holds search keywords for the manual."""


def never(glossary: str, heading: str) -> list[str]:
    """Return the banned words: the last column of the table below the heading."""
    section = glossary.partition(f"## {heading}\n")[2].partition("\n## ")[0]
    rows = [line.strip("| ").split("|") for line in section.splitlines() if line.startswith("|")]
    return [word.strip() for row in rows[2:] for word in row[-1].split(",")]


def norwegian(source: Source) -> Iterator[str]:
    """Yield the Norwegian strings of a single-language or multilingual file."""
    whole = any(part.removesuffix(".yaml") in NORWEGIAN for part in source.parts)
    if source.path.endswith(".md"):
        lines = source.text.splitlines() if whole else ()
        yield from (line for line in lines if not line.startswith(COMMENT))
    else:
        yield from _said(yaml.safe_load(source.text), whole)


def _said(node: Any, inside: bool) -> Iterator[str]:
    if isinstance(node, dict):
        for key, value in node.items():
            yield from _said(value, inside or key in NORWEGIAN)
    elif isinstance(node, list):
        for value in node:
            yield from _said(value, inside)
    elif inside and isinstance(node, str):
        yield node


def unwanted(sources: Iterable[Source], words: Collection[str]) -> list[str]:
    """Report Norwegian strings that contain a banned word."""
    pattern = re.compile(rf"\b({'|'.join(map(re.escape, words))})\b", re.IGNORECASE)
    return [
        f"{source.path}: «{found[0]}» in «{text[:80]}»"
        for source in sources
        for text in norwegian(source)
        if (found := pattern.search(NAMES.sub("", text)))
    ]
