"""What went wrong in a running system, for the report of a test that failed."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from pathlib import Path

MOST_LINES = 20
"""Of each process: the last ones."""
_TIME = re.compile(r'(?:^|"timestamp": ")(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)')
_TROUBLE = re.compile(
    r'"level": "(warning|error|critical)"|"status": 5\d\d'  # as a test bed writes it
    r"|\[(warning|error|critical)| status=5\d\d"  # as `make up` does
    r"| (WARNING|ERROR|FATAL|PANIC)\b| LOG: +duration:"  # PostgreSQL
)


def trouble_since(logs: Path, since: datetime) -> str:
    """Warnings, errors, answers of 5xx and slow statements in the folder's logs, by process."""
    found = ((log.stem, _trouble(log, since)) for log in sorted(logs.glob("*.log")))
    return "\n".join(f"{process}: {line}" for process, lines in found for line in lines)


def _trouble(log: Path, since: datetime) -> list[str]:
    """A line without a time, as those of a traceback, belongs to the one before it."""
    lines, is_wanted = [], False
    earliest = f"{since.astimezone(UTC):%Y-%m-%d %H:%M:%S}"
    for line in log.read_text(errors="replace").splitlines():
        if written := _TIME.search(line):
            is_wanted = " ".join(written.groups()) >= earliest and bool(_TROUBLE.search(line))
        if is_wanted:
            lines.append(line)
    return lines[-MOST_LINES:]
