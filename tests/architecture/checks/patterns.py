"""Find every regular expression that Python's `re` runs, and the methods it is used with."""

from __future__ import annotations

import ast
import importlib
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from tests.architecture.checks.backtracking import danger
from tests.architecture.checks.sources import Source, dotted

SEARCHING = frozenset({"search", "split", "findall", "finditer", "sub", "subn"})
METHODS = SEARCHING | {"match", "fullmatch"}
FLAGS_AT = {"compile": 1, "sub": 4, "subn": 4, "split": 3}
"""The position of the `flags` argument by function; it is 2 for all others."""


@dataclass(frozen=True)
class Pattern:
    """A regular expression in the source, and the methods it is used with."""

    path: str
    line: int
    text: str | bytes
    flags: int
    methods: frozenset[str]

    @property
    def problem(self) -> str:
        """`exponential` or `polynomial` if matching is superlinear; otherwise empty."""
        used = {"search" if method in SEARCHING else method for method in self.methods}
        return min(
            filter(None, (danger(self.text, self.flags, method=m) for m in used)), default=""
        )


def patterns(sources: Sequence[Source]) -> Iterator[Pattern]:
    """Yield each pattern. Raises NameError for one built from function arguments."""
    used = _used(sources)
    for source in sources:
        named = {
            id(node.value): dotted(node.targets[0])
            for node in source.nodes
            if isinstance(node, ast.Assign)
        }
        for node in source.nodes:
            if not (isinstance(node, ast.Call) and dotted(node.func).startswith("re.")):
                continue
            called = dotted(node.func).removeprefix("re.")
            if called in METHODS:
                yield _pattern(source, node, frozenset({called}))
            elif called == "compile":
                name = named.get(id(node), "")
                yield _pattern(source, node, frozenset(used[_known(source, name)]) or METHODS)


def _known(source: Source, name: str) -> str:
    """Qualify a private name with its file's path."""
    return f"{source.path}:{name}" if name.startswith("_") else name


def _used(sources: Sequence[Source]) -> Mapping[str, set[str]]:
    """Map each name to the regex methods called on it in any file."""
    used = defaultdict(set)
    for source in sources:
        for node in source.nodes:
            if isinstance(node, ast.Attribute) and node.attr in METHODS:
                name = dotted(node.value).rpartition(".")[2]
                used[_known(source, name)].add(node.attr)
    return used


def _pattern(source: Source, call: ast.Call, methods: frozenset[str]) -> Pattern:
    at = FLAGS_AT.get(dotted(call.func).removeprefix("re."), 2)
    flags = [*call.args[at:], *(word.value for word in call.keywords if word.arg == "flags")]
    combined = int(_value(source, flags[0])) if flags else 0
    return Pattern(source.path, call.lineno, _value(source, call.args[0]), combined, methods)


def _value(source: Source, node: ast.expr) -> Any:
    """Evaluate an expression, importing its module only if it refers to module-level names."""
    expression = compile(ast.Expression(node), source.path, "eval")
    try:
        return eval(expression, {"re": re})  # noqa: S307 - the repository's own code
    except NameError:
        module = importlib.import_module(source.path.removesuffix(".py").replace("/", "."))
        return eval(expression, vars(module))  # noqa: S307 - the repository's own code
