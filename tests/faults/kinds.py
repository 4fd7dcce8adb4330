"""Mutation operators that imitate small mistakes, and the places where they apply."""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from random import Random

PRODUCT = ("services", "gateway")
Located = ast.expr | ast.stmt
Changes = Iterator[tuple[Located, str]]
"""Pairs of a syntax node and its replacement source."""
FLIPPED: dict[type[ast.cmpop], tuple[ast.cmpop, ...]] = {
    ast.Eq: (ast.NotEq(),),
    ast.NotEq: (ast.Eq(),),
    ast.Lt: (ast.Gt(), ast.LtE()),
    ast.LtE: (ast.GtE(), ast.Lt()),
    ast.Gt: (ast.Lt(), ast.GtE()),
    ast.GtE: (ast.LtE(), ast.Gt()),
}
"""Replacements for each comparison operator: reversed, or off by one at the boundary."""
ENTRIES = {"record", "emit", "note"}


@dataclass(frozen=True)
class Fault:
    """One mutation at one source location."""

    kind: str
    path: str
    node: Located
    instead: str

    @property
    def lines(self) -> range:
        """The line numbers that the mutation changes."""
        return range(self.node.lineno, (self.node.end_lineno or self.node.lineno) + 1)

    def put_into(self, source: bytes) -> bytes:
        """Return the source with the mutation applied."""
        lines, node = source.splitlines(keepends=True), self.node
        start = len(b"".join(lines[: self.lines[0] - 1])) + node.col_offset
        end = len(b"".join(lines[: self.lines[-1] - 1])) + (node.end_col_offset or 0)
        instead = f"({self.instead})" if isinstance(node, ast.expr) else self.instead
        return source[:start] + instead.encode() + source[end:]

    def __str__(self) -> str:
        before = " ".join(ast.unparse(self.node).split())
        return f"{self.path}:{self.node.lineno} {self.kind}: {before[:90]} -> {self.instead[:90]}"


def flipped_comparison(node: ast.AST) -> Changes:
    """`a < b` becomes `a > b` or `a <= b`."""
    if isinstance(node, ast.Compare) and len(node.ops) == 1:
        for operator in FLIPPED.get(type(node.ops[0]), ()):
            yield node, ast.unparse(ast.Compare(node.left, [operator], node.comparators))


def dropped_guard(node: ast.AST) -> Changes:
    """Disable a guarded `raise`, an `ensure_...` call or a row lock."""
    match node:
        case ast.If(test=test, body=[ast.Raise()]):
            yield test, "False"
        case ast.Expr(value=ast.Call() as call) if _name(call).lstrip("_").startswith("ensure"):
            yield node, "pass"
        case ast.Call(func=ast.Attribute(attr="with_for_update", value=query)):
            yield node, ast.unparse(query)


def dropped_condition(node: ast.AST) -> Changes:
    """Drop one condition of an `and` expression or a `where` clause."""
    match node:
        case ast.BoolOp(op=ast.And(), values=[_, *later]):  # skip the first, often a guard
            yield from ((each, "True") for each in later)
        case ast.Call(func=ast.Attribute(attr="where"), args=[_, _, *_] as conditions):
            yield from ((each, "True") for each in conditions if not isinstance(each, ast.Starred))


def lost_entry(node: ast.AST) -> Changes:
    """Drop a write to the audit log, timeline or outbox."""
    match node:
        case ast.Expr(value=ast.Call() as call) if _name(call) in ENTRIES:
            yield node, "pass"


def wrong_date(node: ast.AST) -> Changes:
    """Double a `timedelta`, or swap addition and subtraction of one."""
    match node:
        case ast.Call(keywords=[_, *_]) if _name(node) == "timedelta":
            yield node, f"2 * {ast.unparse(node)}"
        case ast.BinOp(op=ast.Add() | ast.Sub() as sign, left=left, right=right) if _is_time(node):
            other = ast.Sub() if isinstance(sign, ast.Add) else ast.Add()
            yield node, ast.unparse(ast.BinOp(left, other, right))


KINDS: tuple[Callable[[ast.AST], Changes], ...] = (
    flipped_comparison,
    dropped_guard,
    dropped_condition,
    lost_entry,
    wrong_date,
)


def find_all(root: Path) -> list[Fault]:
    """Return every possible mutation of the product's code, excluding migrations."""
    paths = sorted(path for folder in PRODUCT for path in (root / folder).rglob("*.py"))
    return [
        fault
        for path in paths
        if "migrations" not in path.parts
        for fault in find_in(str(path.relative_to(root)), path.read_bytes())
    ]


def find_in(path: str, source: bytes) -> Iterator[Fault]:
    """Yield every possible mutation of one file."""
    for node, kind in product(ast.walk(ast.parse(source)), KINDS):
        for piece, instead in kind(node):
            yield Fault(kind.__name__.replace("_", " "), path, piece, instead)


def draw(faults: list[Fault], seed: int, count: int) -> list[Fault]:
    """Return a random sample with the same number of each kind."""
    dice, kinds = Random(seed), sorted({fault.kind for fault in faults})
    return [
        fault
        for kind in kinds
        for fault in dice.sample([f for f in faults if f.kind == kind], count // len(kinds))
    ]


def _name(call: ast.Call) -> str:
    return getattr(call.func, "attr", "") or getattr(call.func, "id", "")


def _is_time(node: ast.BinOp) -> bool:
    left, right = ast.unparse(node.left), ast.unparse(node.right)
    is_instant = left.endswith(("now", "now()", "today", "today()", "_at")) or left == "at"
    return right.startswith("timedelta(") or (is_instant and right.isupper())
