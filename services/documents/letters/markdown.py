"""Conversion of the manual's Markdown to blocks for the Typst layout."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

Block = dict[str, Any]
Run = dict[str, Any]
PICTURE = "bilde:"
"""The URL prefix of a chapter's own images. Such an image must be alone in its paragraph."""
_LISTS = {"bullet_list": False, "ordered_list": True}


def blocks_of(source: str, *, home: str, below: int) -> list[Block]:
    """Convert Markdown to layout blocks.

    Headings are nested under level `below` without skipping a level. Links that start with `/` are
    prefixed with the base URL `home`.
    """
    blocks = [
        block
        for node in SyntaxTreeNode(_reader().parse(source)).children
        for block in _of(node, home)
    ]
    level = below
    for block in blocks:
        if block["kind"] == "heading":
            level = block["level"] = min(below + block["level"], level + 1)
    return blocks


def _of(node: SyntaxTreeNode, home: str) -> Iterator[Block]:
    if node.type == "heading":
        yield {"kind": "heading", "level": int(node.tag[1]), "runs": _runs(node, home)}
    elif node.type == "paragraph":
        picture = _picture(node)
        yield picture or {"kind": "paragraph", "runs": _runs(node, home)}
    elif node.type in _LISTS:
        points = [
            [block for part in point.children for block in _of(part, home)]
            for point in node.children
        ]
        yield {"kind": "list", "numbered": _LISTS[node.type], "points": points}
    elif node.type == "table":
        rows = [
            [_runs(cell, home) for cell in row.children]
            for part in node.children
            for row in part.children
        ]
        yield {"kind": "table", "rows": rows}
    elif node.type in ("fence", "code_block"):
        yield {"kind": "paragraph", "runs": [{"text": node.content.rstrip()}]}
    else:
        for part in node.children:
            yield from _of(part, home)


def _picture(node: SyntaxTreeNode) -> Block | None:
    """Return an image block if the paragraph contains only one of the chapter's own images."""
    parts = node.children[0].children if node.children else []
    if len(parts) != 1 or parts[0].type != "image":
        return None
    address = str(parts[0].attrs.get("src", ""))
    name = address.removeprefix(PICTURE)
    return {"kind": "picture", "name": name, "alt": parts[0].content} if name != address else None


def _runs(node: SyntaxTreeNode, home: str, **look: Any) -> list[Run]:
    """Flatten inline Markdown into text runs with their emphasis and link targets."""
    runs: list[Run] = []
    for part in node.children:
        if part.type in ("strong", "em"):
            runs += _runs(part, home, **{**look, part.type: True})
        elif part.type == "link":
            address = str(part.attrs.get("href", ""))
            whole = f"{home}{address}" if address.startswith("/") else address
            runs += _runs(part, home, **{**look, "link": whole})
        elif part.type in ("softbreak", "hardbreak"):
            runs.append({**look, "text": " " if part.type == "softbreak" else "\n"})
        elif part.children:
            runs += _runs(part, home, **look)
        else:
            runs.append({**look, "text": part.content})
    return runs


@lru_cache(maxsize=1)
def _reader() -> MarkdownIt:
    return MarkdownIt("commonmark", {"html": False}).enable("table")
