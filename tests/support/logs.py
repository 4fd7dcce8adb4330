"""Extract errors from a testbed's logs for the report of a failed test."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from pathlib import Path

MOST_LINES = 20
"""The number of most recent lines to report per process."""
_TIME = re.compile(r'(?:^|"timestamp": ")(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)')
_TROUBLE = re.compile(
    r'"level": "(warning|error|critical)"|"status": 5\d\d'  # testbed format
    r"|\[(warning|error|critical)| status=5\d\d"  # `make up` format
    r"| (WARNING|ERROR|FATAL|PANIC)\b| LOG: +duration:"  # PostgreSQL
)


def trouble_since(logs: Path, since: datetime) -> str:
    """Return the warnings, errors, 5xx responses and slow statements logged, by process."""
    found = ((log.stem, _trouble(log, since)) for log in sorted(logs.glob("*.log")))
    return "\n".join(f"{process}: {line}" for process, lines in found for line in lines)


def _trouble(log: Path, since: datetime) -> list[str]:
    """Return one log's problem lines. Lines without a timestamp continue the previous entry."""
    lines, is_wanted = [], False
    earliest = f"{since.astimezone(UTC):%Y-%m-%d %H:%M:%S}"
    for line in log.read_text(errors="replace").splitlines():
        if written := _TIME.search(line):
            is_wanted = " ".join(written.groups()) >= earliest and bool(_TROUBLE.search(line))
        if is_wanted:
            lines.append(line)
    return lines[-MOST_LINES:]
