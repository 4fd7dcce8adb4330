"""Read the sheets of a workbook in a sandboxed child process.

calamine allocates a sheet's whole rectangle, so one stray cell far from the table can take
gigabytes. The child has a memory limit and a time limit.
"""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from services.chassis.tables.errors import NoTable
from services.chassis.tables.numbers import NumericCell
from services.chassis.text import clean_line

SIGNATURES = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
"""File signatures of ZIP (.xlsx, .ods) and OLE (.xls, and any password-protected workbook)."""
TIMEOUT_SECONDS = 25
_READER = Path(__file__).with_name("workbook_reader.py")
_ROOT = Path(__file__).parents[3]


def read_sheets(content: bytes) -> dict[str, list[bytes]]:
    """Return the visible, non-empty sheets by name, for `sheet_rows`. Raises NoTable."""
    try:
        child = subprocess.run(
            [sys.executable, "-P", "-s", "-B", str(_READER)],
            input=content,
            capture_output=True,
            timeout=TIMEOUT_SECONDS,
            env={"PYTHONPATH": str(_ROOT)},
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise NoTable("too_large") from None
    if child.returncode < 0:  # calamine aborts when it reaches the memory limit
        raise NoTable("too_large")
    if child.returncode:
        why = child.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        raise NoTable(why if why in {"too_large", "password"} else "workbook")
    sheets: dict[str, list[bytes]] = {}
    rows: list[bytes] = []
    for line in child.stdout.splitlines():
        if line.startswith(b"["):
            rows.append(line)
        else:
            rows = sheets[clean_line(json.loads(line))] = []
    return {name: rows for name, rows in sheets.items() if rows}


def sheet_rows(sheet: list[bytes]) -> Iterator[tuple[int, list[str]]]:
    """Yield each row with its number. Fractions have Excel's 15 significant digits."""
    for line in sheet:
        number, *cells = json.loads(line)
        yield number, [x if isinstance(x, str) else NumericCell(f"{x:.15g}") for x in cells]
