"""Load the repository's files for static checks."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache
from pathlib import Path

ROOT = Path(__file__).parents[3]
SERVICES = ("identity", "cases", "documents", "notify")
PASSED_OVER = frozenset({"node_modules", "var", "__pycache__", "vendor"})
"""Folders of installed and generated files. These and hidden folders are skipped."""


@dataclass(frozen=True)
class Source:
    """A file's POSIX path relative to the repository root, and its text."""

    path: str
    text: str

    @cached_property
    def tree(self) -> ast.Module:
        """The syntax tree of a Python file."""
        return ast.parse(self.text, self.path)

    @cached_property
    def nodes(self) -> tuple[ast.AST, ...]:
        """Every node of the syntax tree."""
        return tuple(ast.walk(self.tree))

    @property
    def parts(self) -> tuple[str, ...]:
        """Folders and file name."""
        return tuple(self.path.split("/"))

    def under(self, *folders: str) -> bool:
        """Return whether the file is one of the paths or is below one of them."""
        return any(self.path == folder or self.path.startswith(f"{folder}/") for folder in folders)


@lru_cache
def files(folder: str, *endings: str) -> tuple[Source, ...]:
    """Return the files below a folder that have one of the suffixes, sorted by path."""
    return tuple(
        Source(path.relative_to(ROOT).as_posix(), path.read_text("utf-8"))
        for path in sorted(_walk(ROOT / folder))
        if path.name.endswith(endings)
    )


def python(*folders: str) -> tuple[Source, ...]:
    """The Python files of some folders."""
    return tuple(source for folder in folders for source in files(folder, ".py"))


@cache
def identifiers(source: Source) -> frozenset[str]:
    """Names and attributes a file uses; imports and definitions are not uses."""
    return frozenset(
        node.id if isinstance(node, ast.Name) else node.attr
        for node in source.nodes
        if isinstance(node, ast.Name | ast.Attribute)
    )


@cache
def strings(source: Source) -> tuple[tuple[int, str], ...]:
    """Line and value of each string in code; docstrings and lone strings are prose, not code."""
    prose = {
        id(node.value)
        for node in source.nodes
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    }
    return tuple(
        (node.lineno, node.value)
        for node in source.nodes
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in prose
    )


def dotted(node: ast.AST) -> str:
    """Return the dotted name of a name or attribute node; empty for other nodes."""
    if isinstance(node, ast.Name):
        return node.id
    if isinstance(node, ast.Attribute):
        inner = dotted(node.value)
        return f"{inner}.{node.attr}" if inner else ""
    return ""


@cache
def _imported(source: Source) -> frozenset[str]:
    found: set[str] = set()
    for node in source.nodes:
        if isinstance(node, ast.ImportFrom) and node.module:
            found |= {node.module, *(f"{node.module}.{alias.name}" for alias in node.names)}
        elif isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
    return frozenset(found)


def _walk(folder: Path) -> Iterator[Path]:
    for path in folder.iterdir() if folder.is_dir() else ():
        if path.name in PASSED_OVER or path.name.startswith("."):
            continue
        if path.is_dir():
            yield from _walk(path)
        elif path.is_file():
            yield path
