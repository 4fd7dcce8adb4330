"""Compare contracts with their implementation: operations, events and domain errors."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache

from tests.architecture.checks.sources import Source


def classes(sources: Iterable[Source]) -> Iterator[tuple[str, tuple[str, ...], Source]]:
    """Yield the name, base class names and file of each class."""
    for source in sources:
        for node in source.tree.body:
            if isinstance(node, ast.ClassDef):
                yield node.name, tuple(_base(base) for base in node.bases), source


def descendants(sources: Iterable[Source], root: str) -> dict[str, Source]:
    """Map each direct or indirect subclass of `root` to its file."""
    known = list(classes(sources))
    found: dict[str, Source] = {}
    roots = {root}
    while new := {n: s for n, bases, s in known if roots & {*bases} and n not in found}:
        found.update(new)
        roots |= set(new)
    return found


def _base(node: ast.expr) -> str:
    inner = node.value if isinstance(node, ast.Subscript) else node
    return inner.attr if isinstance(inner, ast.Attribute) else getattr(inner, "id", "")


def unmatched(
    requests: Mapping[str, str], operations: Mapping[str, str], exposed: Sequence[str]
) -> list[str]:
    """Report mismatches between the contract, the operations and `service.py`.

    `requests` maps operation names to request classes, `operations` maps functions to the class of
    their first argument, and `exposed` lists the entrypoints in `service.py`.
    """
    found = [
        f"{name}: asked for in the contract, no operation" for name in {*requests} - {*operations}
    ]
    found += [f"{name}: an operation no contract asks for" for name in {*operations} - {*requests}]
    found += [f"{name}: not in the table of contents" for name in requests if name not in exposed]
    found += [f"{name}: exposed twice" for name in {*exposed} if exposed.count(name) > 1]
    found += [f"{name}: exposed, not in the contract" for name in {*exposed} - {*requests}]
    found += [
        f"{name}: takes {operations[name]}, not {requests[name]}"
        for name in requests.keys() & operations.keys()
        if operations[name] != requests[name]
    ]
    return sorted(found)


def recorded_in(sources: Iterable[Source]) -> frozenset[str]:
    """Return the audit log tags passed to `record(...)`, as opposed to those of events."""
    return frozenset(
        node.args[0].value
        for source in sources
        for node in source.nodes
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute)
        if node.func.attr == "record" and node.args
        if isinstance(node.args[0], ast.Constant) and isinstance(node.args[0].value, str)
    )


def operations_in(folder: Iterable[Source]) -> dict[str, str]:
    """Map each operation (a public function of a request and `work`) to its request class."""
    return {
        node.name: _base(node.args.args[0].annotation)
        for source in folder
        for node in source.tree.body
        if isinstance(node, ast.FunctionDef) and not node.name.startswith("_")
        if [argument.arg.strip("_") for argument in node.args.args[1:]] == ["work"]
        if node.args.args[0].annotation
    }


def built(sources: Iterable[Source]) -> frozenset[str]:
    """Return the names that are instantiated or passed to a call.

    This covers `X(...)`, `X.model_validate(...)` and `make(X, ...)`, but not annotations,
    `isinstance` checks or imports.
    """
    found: set[str] = set()
    for source in sources:
        for node in source.nodes:
            if isinstance(node, ast.Call):
                found |= _made(node)
    return frozenset(found)


_LOOKING = frozenset({"isinstance", "issubclass"})


def _made(call: ast.Call) -> set[str]:
    name = _base(call.func)
    if name in _LOOKING:
        return set()
    found = {name, *(_base(argument) for argument in call.args)}
    if isinstance(call.func, ast.Attribute):
        found.add(_base(call.func.value))
    return found - {""}


def used(name: str, sources: Iterable[Source]) -> bool:
    """Return whether code raises, instantiates or passes the class; catching does not count."""
    return any(name in _given(source) for source in sources)


@cache
def _given(source: Source) -> frozenset[str]:
    caught = {
        id(inner)
        for node in source.nodes
        if isinstance(node, ast.ExceptHandler) and node.type
        for inner in ast.walk(node.type)
    }
    bases = {
        id(inner)
        for node in source.nodes
        if isinstance(node, ast.ClassDef)
        for base in node.bases
        for inner in ast.walk(base)
    }
    return frozenset(
        _base(node)
        for node in source.nodes
        if isinstance(node, ast.Name | ast.Attribute)
        and id(node) not in caught
        and id(node) not in bases
    )
