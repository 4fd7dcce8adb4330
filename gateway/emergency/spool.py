"""The spool: emergency reports stored as files, synced to disk before receipt is confirmed.

For a report `A-7K3M9Q`, `A-7K3M9Q.json` holds the report, and marker files record its progress:

- `.rung` (`{"at"}`, written by the lifeline): the person on call was called without notify.
- `.handed`: notify has the report.
- `.acked` (`{"at", "phone"}`): the person on call acknowledged it by key press.
- `.told`: notify has the acknowledgement.
- `.<digest>.recorded` (`{"url"}`): a recording of the caller that notify does not have yet. Earlier
  releases wrote a single `.recorded`, which is still read.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any, Literal, get_args

from services.chassis.ids import new_id
from services.notify.contract.types.emergencies import EmergencyReport

Mark = Literal["rung", "handed", "acked", "told"]
_DECISIVE: tuple[Mark, ...] = ("handed", "acked", "told")
RETENTION = timedelta(days=7)
"""Retention of spooled reports that have been fully forwarded to notify."""


class Spool:
    """A folder of emergency reports. Every write is atomic and durable."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)

    def keep(self, report: EmergencyReport) -> None:
        """Write a new report durably.

        Raises FileExistsError if the reference is in use, or OSError.
        """
        target = self._folder / f"{report.reference}.json"
        arriving = self._write(report.model_dump_json())
        try:
            target.hardlink_to(arriving)
        finally:
            arriving.unlink()
        self._sync_folder()

    def report(self, reference: str) -> EmergencyReport | None:
        """Return a spooled report; None if it is missing or unreadable."""
        try:
            return EmergencyReport.model_validate_json(self._file(reference, "json").read_bytes())
        except (FileNotFoundError, ValueError):
            return None

    def references(self) -> Iterator[str]:
        """Yield the references of all spooled reports, sorted."""
        for file in sorted(self._folder.glob("A-*.json")):
            yield file.stem

    def unsettled(self) -> list[str]:
        """Return the references of reports not yet fully forwarded, using one directory scan."""
        names = {entry.name for entry in os.scandir(self._folder)}
        recorded = {name.partition(".")[0] for name in names if name.endswith(".recorded")}
        found = (name.removesuffix(".json") for name in names if name.endswith(".json"))
        return sorted(
            reference
            for reference in found
            if reference.startswith("A-")
            and (
                reference in recorded
                or not _settled(*(f"{reference}.{mark}" in names for mark in _DECISIVE))
            )
        )

    def mark(self, reference: str, mark: Mark, **facts: Any) -> None:
        """Durably write a progress marker for a report."""
        self._write(json.dumps(facts)).replace(self._file(reference, mark))
        self._sync_folder()

    def mark_all(self, references: Sequence[str], mark: Mark, **facts: Any) -> None:
        """Write one marker for many reports with a single sync.

        Existing markers are not replaced.
        """
        arriving = self._write(json.dumps(facts))
        for reference in references:
            with contextlib.suppress(FileExistsError):
                self._file(reference, mark).hardlink_to(arriving)
        arriving.unlink()
        self._sync_folder()

    def add_recording(self, reference: str, url: str) -> None:
        """Store a recording's URL durably. The same URL is stored once."""
        digest = hashlib.sha256(url.encode()).hexdigest()[:16]
        self._write(json.dumps({"url": url})).replace(self._file(reference, f"{digest}.recorded"))
        self._sync_folder()

    def recordings(self, reference: str) -> dict[str, str]:
        """Return a report's unforwarded recording URLs, by file name, oldest first."""
        files = sorted(self._folder.glob(f"{reference}.*recorded"), key=os.path.getmtime)
        return {file.name: str(json.loads(file.read_bytes())["url"]) for file in files}

    def remove_recording(self, name: str) -> None:
        """Delete a recording file, by the name that `recordings` returned."""
        (self._folder / name).unlink(missing_ok=True)

    def marked(self, reference: str, mark: Mark) -> dict[str, Any] | None:
        """Return the contents of a report's marker; None if the marker is not set."""
        try:
            facts: dict[str, Any] = json.loads(self._file(reference, mark).read_bytes() or b"{}")
        except FileNotFoundError:
            return None
        except ValueError:
            return {}
        return facts

    def is_settled(self, reference: str) -> bool:
        """Return whether notify has the report and its acknowledgement, if any."""
        return _settled(*(self._file(reference, mark).exists() for mark in _DECISIVE))

    def reports_of_same_call(self, reference: str) -> list[str]:
        """Return the references of this report and all others covered by the same lifeline call."""
        rung = self.marked(reference, "rung")
        if not rung:
            return [reference]
        others = (file.stem for file in self._folder.glob("A-*.rung"))
        same = (each for each in others if self.marked(each, "rung") == rung)
        return [reference, *(each for each in same if each != reference)]

    def purge_settled(self, before: datetime) -> None:
        """Delete fully forwarded reports older than `before`, with their markers.

        They contain personal data, and notify retains its own copy.
        """
        unsettled = set(self.unsettled())
        for file in self._folder.glob("A-*.json"):
            if file.stem not in unsettled and file.stat().st_mtime < before.timestamp():
                for suffix in ("json", *get_args(Mark)):
                    self._file(file.stem, suffix).unlink(missing_ok=True)

    def ensure_writable(self) -> None:
        """Raise OSError if the spool folder is not writable."""
        self._write("").unlink()

    def _file(self, reference: str, suffix: str) -> Path:
        return self._folder / f"{reference}.{suffix}"

    def _write(self, text: str) -> Path:
        arriving = self._folder / f".{new_id()}.arriving"
        with arriving.open("x", encoding="utf-8") as file:
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
        return arriving

    def _sync_folder(self) -> None:
        """Sync the directory, so that its entries survive a power cut."""
        descriptor = os.open(self._folder, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def _settled(handed: bool, acked: bool, told: bool) -> bool:
    return handed and (told or not acked)


def instant_of(facts: dict[str, Any] | None) -> datetime | None:
    """Return a marker's `at` timestamp; None if it is missing or invalid."""
    try:
        return datetime.fromisoformat(str((facts or {})["at"]))
    except (KeyError, ValueError):
        return None
