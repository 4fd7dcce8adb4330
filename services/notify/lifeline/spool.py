"""The spool folder: emergency reports, and marker files that record their handling."""

from __future__ import annotations

import contextlib
import json
import os
import re
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from threading import Lock

from services.chassis import tracing
from services.chassis.disk import flush_folder, write_atomically
from services.chassis.logging import logger
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.incidents.order_reports import COUNTED_TOGETHER
from services.notify.lifeline.report import bare_report, read_report

log = logger(__name__)
REFERENCE = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,63}")
OWN_MARKS = ("rung", "stood_down")
MARKS = (*OWN_MARKS, "acked")


class Spool:
    """The spool folder.

    `<ref>.json` is a report; `.rung`, `.stood_down` or `.acked` marks it handled.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._writing = Lock()
        """Both listeners may write the same marker, through the same temporary file."""
        self._open: dict[str, EmergencyReport] = {}
        """A cache of the unmarked reports from the last scan, by file name."""
        self._orders: list[EmergencyReport] = []
        """The recent orders, for batching. A restart resets them, which allows a few more calls."""

    def add_order(self, report: EmergencyReport) -> None:
        """Spool an urgent order once. The gateway then treats it like a report of its own."""
        file, since = (
            self._folder / f"{report.reference}.json",
            report.reported_at - COUNTED_TOGETHER,
        )
        with self._writing:
            if not file.exists():
                recent = [each for each in self._orders if each.reported_at > since]
                count = 1 + sum(
                    (each.utility, each.source) == (report.utility, report.source)
                    for each in recent
                )
                counted = report.model_copy(update={"source_count": count})
                write_atomically(file, counted.model_dump_json())
                self._orders = [*recent, report]

    def ensure_readable(self) -> None:
        """Raises OSError when the folder cannot be listed."""
        next(self._folder.iterdir(), None)

    def unsettled(self) -> list[EmergencyReport]:
        """Return every report without a marker.

        Each file is parsed once, as there may be thousands.
        """
        names = {entry.name for entry in os.scandir(self._folder)}
        unmarked = [name.removesuffix(".json") for name in names if name.endswith(".json")]
        for mark in MARKS:
            unmarked = [each for each in unmarked if f"{each}.{mark}" not in names]
        found = {}
        for name in sorted(f"{each}.json" for each in unmarked if REFERENCE.fullmatch(each)):
            report = self._open.get(name) or self._read(name)
            if report is not None:
                found[name] = report
        self._open = found
        return list(found.values())

    def _read(self, name: str) -> EmergencyReport | None:
        """Read a report. If it is unreadable, log an error and return a placeholder."""
        file = self._folder / name
        try:
            return read_report(file.read_bytes())
        except FileNotFoundError:
            return None
        except (OSError, ValueError) as problem:
            log.error("report_unreadable", file=name, problem=type(problem).__name__)
            return bare_report(file)

    def mark_called(self, references: Sequence[str], at: datetime, sid: str) -> None:
        """Mark reports as covered by a lifeline call that the provider accepted."""
        self._note("rung", references, {"at": at.isoformat(), "sid": sid})

    def note_stood_down(self, references: Sequence[str], at: datetime) -> None:
        """Mark reports as handled by notify, even if they are not in the spool yet."""
        ours = [reference for reference in references if REFERENCE.fullmatch(reference)]
        self._note("stood_down", ours, {"at": at.isoformat()})

    def _note(self, mark: str, references: Sequence[str], facts: dict[str, str]) -> None:
        """Write one marker file atomically, and hard-link it for each further reference."""
        files = [self._folder / f"{reference}.{mark}" for reference in references]
        if files:
            with self._writing:
                write_atomically(files[0], json.dumps(facts))
        for file in files[1:]:
            with contextlib.suppress(FileExistsError):
                file.hardlink_to(files[0])
        if len(files) > 1:
            flush_folder(self._folder)

    def is_settled(self, reference: str) -> bool:
        """Return whether a report has a marker on disk now. Checked just before calling."""
        return any((self._folder / f"{reference}.{mark}").exists() for mark in MARKS)

    def traceparent(self, reference: str) -> str:
        """Return the trace context that the gateway stored; empty if missing or unreadable."""
        if tracing.is_on():
            with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
                marker = self._folder / f"{reference}.traced"
                return str(json.loads(marker.read_bytes())["traceparent"])
        return ""

    def delete_orphaned_markers(self, before: datetime) -> int:
        """Delete the lifeline's old markers whose report the gateway has removed; return the count.

        Reports are deleted only by the gateway, once notify has received everything.
        """
        dropped = 0
        for mark in OWN_MARKS:
            for file in self._folder.glob(f"*.{mark}"):
                gone = not file.with_suffix(".json").exists()
                if gone and file.stat().st_mtime < before.timestamp():
                    file.unlink(missing_ok=True)
                    dropped += 1
        return dropped
