"""Lint checks: commits, clock reads, unexplained exemptions, case-type codes, vague names."""

from __future__ import annotations

import ast
import io
import re
import tokenize
from collections.abc import Iterable, Iterator
from pathlib import PurePosixPath

from tests.architecture.checks.sources import Source, dotted, strings

CLOCKS = frozenset(
    {
        "datetime.now",
        "datetime.utcnow",
        "datetime.today",
        "date.today",
        "time.time",
        "time.time_ns",
    }
)
UNSEEDED = frozenset({"secrets", "uuid.uuid1", "uuid.uuid4", "services.chassis.ids.new_id"})
EMPTY_NAMES = frozenset({"utils", "helpers", "common", "manager", "data", "info"})
_EXEMPTION = re.compile(r"#\s*(?P<what>noqa|type:\s*ignore)(?P<rest>.*)")
_CODES = re.compile(r"(?::\s*[A-Z]+[0-9]+(?:\s*,\s*[A-Z]+[0-9]+)*|\[[a-z0-9, -]+\])")
_LETTERS = re.compile(r"[A-Za-z]{3}")


def commits(source: Source) -> list[str]:
    """Report direct commits and savepoints, which bypass the chassis's transaction handling."""
    return [
        f"{source.path}:{node.lineno}: {node.func.attr}; the chassis opens and closes transactions"
        for node in source.nodes
        if isinstance(node, ast.Call)
        and isinstance(node.func, ast.Attribute)
        and node.func.attr in {"commit", "begin_nested"}
    ]


def clock_reads(source: Source) -> list[str]:
    """Report calls of, or references to, clocks other than `services.chassis.clock`."""
    known = _aliases(source)
    found = []
    for node in source.nodes:
        if isinstance(node, ast.Attribute | ast.Name):
            head, *rest = dotted(node).split(".")
            name = ".".join([known.get(head, head), *rest])
            if name in CLOCKS or name.removeprefix("datetime.") in CLOCKS:
                found.append(f"{source.path}:{node.lineno}: reads the time with {name}")
    return found


def unseeded(source: Source) -> list[str]:
    """Report sources of values that differ from run to run."""
    found = []
    for node in source.nodes:
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            names = [f"{node.module}.{alias.name}" for alias in node.names]
        elif isinstance(node, ast.Call) and dotted(node.func) in {"Random", "random.Random"}:
            names = [] if node.args else ["random.Random()"]
        elif isinstance(node, ast.Call) and dotted(node.func).startswith("uuid."):
            names = [dotted(node.func)]
        else:
            continue
        found += [
            f"{source.path}:{node.lineno}: {name}; use tests.support.seeded"
            for name in names
            if name in UNSEEDED
            or (name.startswith(("secrets.", "random.")) and name != "random.Random")
            or name == "random"
        ]
    return found


def _aliases(source: Source) -> dict[str, str]:
    """Local name -> dotted name, for `import datetime as dt` and `from time import time`."""
    known = {}
    for node in source.nodes:
        if isinstance(node, ast.Import):
            known.update({alias.asname or alias.name: alias.name for alias in node.names})
        elif isinstance(node, ast.ImportFrom) and node.module in {"datetime", "time"}:
            for alias in node.names:
                prefix = "time." if node.module == "time" else ""
                known[alias.asname or alias.name] = f"{prefix}{alias.name}"
    return known


def exemptions(source: Source) -> list[str]:
    """Report lint and type exemptions that lack a rule code or a reason on the same line.

    One reason covers consecutive exemptions from the same rule, even across blank lines.
    """
    found: list[str] = []
    explained: dict[str, int] = {}
    lines = ["", *source.text.splitlines()]
    for line, codes, reason in _exemptions(source):
        if not codes:
            found.append(f"{source.path}:{line}: an exemption from everything: name the rule")
        elif reason or (
            codes in explained and not "".join(lines[explained[codes] + 1 : line]).strip()
        ):
            explained[codes] = line
        else:
            found.append(f"{source.path}:{line}: exempt from {codes} without a reason beside it")
    return found


def _exemptions(source: Source) -> Iterator[tuple[int, str, bool]]:
    if not _EXEMPTION.search(source.text):
        return
    for token in tokenize.generate_tokens(io.StringIO(source.text).readline):
        match = _EXEMPTION.match(token.string) if token.type == tokenize.COMMENT else None
        if match:
            codes = _CODES.match(match["rest"].strip())
            rest = match["rest"].strip()[codes.end() if codes else 0 :]
            named = codes[0].lstrip(": ") if codes else ""
            yield token.start[0], named, bool(_LETTERS.search(rest))


def case_type_codes(source: Source, codes: Iterable[str]) -> list[str]:
    """Report hard-coded case-type codes; per-type behaviour belongs in the catalogue."""
    word = re.compile(rf"(?<![A-Z-])({'|'.join(map(re.escape, codes))})(?![A-Z-])")
    return [
        f"{source.path}:{line}: names the case type {match[1]}"
        for line, value in strings(source)
        if (match := word.search(value))
    ]


def empty_name(path: str) -> list[str]:
    """Report modules and packages with vague names such as `utils`."""
    pure = PurePosixPath(path)
    return [
        f"{path}: {name!r} says nothing of what is in it"
        for name in (*pure.parent.parts, pure.stem)
        if name in EMPTY_NAMES
    ]
