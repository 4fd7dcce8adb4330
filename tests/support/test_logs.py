"""A failed test's report includes only the errors from the system's logs."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

from tests.support.logs import trouble_since

GATEWAY = """\
2026-12-26T06:14:59.100000Z [error    ] before_the_test
Traceback of an earlier one
2026-12-26T06:15:01.100000Z [info     ] request ms=3.1 status=200
2026-12-26T06:15:02.100000Z [info     ] request ms=5001.0 status=504
2026-12-26T06:15:03.100000Z [error    ] operation_failed
ValueError: its traceback
2026-12-26T06:15:04.100000Z [info     ] broker_connected
"""
NOTIFY = """\
{"event": "before_the_test", "level": "error", "timestamp": "2026-12-26T06:14:59.100000Z"}
{"status": 200, "event": "request", "level": "info", "timestamp": "2026-12-26T06:15:01.100000Z"}
{"status": 504, "event": "request", "level": "info", "timestamp": "2026-12-26T06:15:02.100000Z"}
{"event": "reply_not_sent", "level": "warning", "timestamp": "2026-12-26T06:15:03.100000Z"}
"""
POSTGRES = """\
2026-12-26 06:15:01.500 UTC @ LOG:  checkpoint starting: time
2026-12-26 06:15:02.500 UTC notify@notify LOG:  duration: 4100.0 ms  statement: SELECT 1
2026-12-26 06:15:03.500 UTC notify@notify ERROR:  deadlock detected
"""


def test_only_errors_since_the_test_started_are_reported(tmp_path: Path) -> None:
    (tmp_path / "gateway.log").write_text(GATEWAY)
    (tmp_path / "notify.log").write_text(NOTIFY)
    (tmp_path / "postgres.log").write_text(POSTGRES)
    reported = trouble_since(tmp_path, datetime(2026, 12, 26, 6, 15, tzinfo=UTC))
    assert reported.splitlines() == [
        *(f"gateway: {line}" for line in GATEWAY.splitlines()[3:6]),
        *(f"notify: {line}" for line in NOTIFY.splitlines()[2:]),
        *(f"postgres: {line}" for line in POSTGRES.splitlines()[1:]),
    ]
