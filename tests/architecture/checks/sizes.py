"""Limits on the length of files and functions."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Sequence
from statistics import median, quantiles

from tests.architecture.checks.sources import Source

LONGEST_FILE = 400
P95_FILE = 250
P95_FUNCTION = 30
MEDIAN_FUNCTION = 8


def lines(source: Source) -> int:
    """Return the file's line count."""
    return len(source.text.splitlines())


def too_long(source: Source) -> list[str]:
    """Report a file that exceeds the line limit."""
    count = lines(source)
    return [f"{source.path}: {count} lines, at most {LONGEST_FILE}"] if count > LONGEST_FILE else []


def p95(values: Sequence[int]) -> float:
    """Return the 95th percentile."""
    return quantiles(values, n=20, method="inclusive")[-1]


def spread(values: Sequence[int], most_median: int, most_p95: int) -> list[str]:
    """Report a median or 95th percentile of lengths that is above its limit."""
    found = []
    if median(values) > most_median:
        found.append(f"median {median(values):g} lines, at most {most_median}")
    if p95(values) > most_p95:
        found.append(f"p95 {p95(values):g} lines, at most {most_p95}")
    return found


def function_lengths(sources: Iterable[Source]) -> list[int]:
    """Lines of each function's body, without its docstring."""
    return [
        (node.end_lineno or node.lineno) - body[0].lineno + 1
        for source in sources
        for node in source.nodes
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
        and (body := _statements(node.body))
    ]


def _statements(body: list[ast.stmt]) -> list[ast.stmt]:
    first = body[0]
    says = isinstance(first, ast.Expr) and isinstance(first.value, ast.Constant)
    return body[1:] if says else body
