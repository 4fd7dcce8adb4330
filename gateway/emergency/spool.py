"""The spool: emergency reports stored as files, synced to disk before receipt is confirmed.

For a report `A-7K3M9Q`, `A-7K3M9Q.json` holds the report, and marker files record its progress:

- `.rung` (`{"at"}`, written by the lifeline): the person on call was called without notify.
- `.handed`: notify has the report.
- `.acked` (`{"at", "phone"}`): the person on call acknowledged it by key press.
- `.told`: notify has the acknowledgement.
- `.traced` (`{"traceparent"}`, only while tracing is on): the trace context of the request.
- `.<digest>.recorded` (`{"url"}`): a recording of the caller that notify does not have yet. Earlier
  releases wrote a single `.recorded`, which is still read.
- `.<digest>.stored`: that file, renamed once notify has the recording, so that a peer cannot add
  it again.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any, Literal, NamedTuple, get_args

from services.chassis import tracing
from services.chassis.ids import new_id
from services.notify.contract.types.emergencies import EmergencyReport

Mark = Literal["rung", "handed", "acked", "told", "traced"]
_DECISIVE: tuple[Mark, ...] = ("handed", "acked", "told")
RETENTION = timedelta(days=7)
"""Retention of spooled reports that have been fully forwarded to notify."""
_RECEIPTS = (".handed", ".told", ".stored")
"""The markers that assert something about notify's database."""
_PURGED = frozenset({*get_args(Mark), "recorded", "stored"})
"""The markers that the gateway deletes. The lifeline deletes `.stood_down`."""


class Copy(NamedTuple):
    """A file from another gateway's spool, with its modification time in Unix seconds."""

    name: str
    content: str
    written_at: float


class Spool:
    """A folder of emergency reports. Every write is atomic and durable."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._revoked = (0.0, 0.0)
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)

    @property
    def folder(self) -> Path:
        """The folder, for reading."""
        return self._folder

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
        except FileNotFoundError, ValueError:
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
        """Record that notify has a recording, by the name that `recordings` returned."""
        file = self._folder / name
        with contextlib.suppress(FileNotFoundError):
            os.utime(file.replace(file.with_suffix(".stored")))

    def add_copies(self, copies: Sequence[Copy]) -> list[str]:
        """Durably add the files that are missing, and return their names. Raises OSError.

        Existing files are never replaced. The caller must have validated the names.
        """
        added = []
        for name, content, written_at in copies:
            target = self._folder / name
            is_stored = target.suffix == ".recorded" and target.with_suffix(".stored").exists()
            if is_stored or target.exists() or self._is_revoked(name, written_at):
                continue
            arriving = self._write(content, written_at)
            try:
                with contextlib.suppress(FileExistsError):
                    target.hardlink_to(arriving)
                    added.append(name)
            finally:
                arriving.unlink()
            if target.suffix == ".stored":
                target.with_suffix(".recorded").unlink(missing_ok=True)
        if copies:  # also for existing files, which another thread may not have synced yet
            self._sync_folder()
        return added

    def revoke_receipts(self, start: datetime, end: datetime) -> int:
        """Undo the markers of what notify received in a period, and return their number.

        Such markers are also refused from peers until this process exits.
        """
        self._revoked = (start.timestamp(), end.timestamp())
        count = 0
        for file in list(self._folder.glob("A-*")):
            with contextlib.suppress(FileNotFoundError):
                if self._is_revoked(file.name, file.stat().st_mtime):
                    if file.suffix == ".stored":
                        file.replace(file.with_suffix(".recorded"))
                    else:
                        file.unlink()
                    count += 1
        return count

    def _is_revoked(self, name: str, written_at: float) -> bool:
        start, end = self._revoked
        return name.endswith(_RECEIPTS) and start <= written_at < end

    def marked(self, reference: str, mark: Mark) -> dict[str, Any] | None:
        """Return the contents of a report's marker; None if the marker is not set."""
        try:
            facts: dict[str, Any] = json.loads(self._file(reference, mark).read_bytes() or b"{}")
        except FileNotFoundError:
            return None
        except ValueError:
            return {}
        return facts

    def note_trace(self, reference: str) -> None:
        """Store the current trace context, if any, for a report. A failed write is ignored."""
        if traceparent := tracing.traceparent():
            with contextlib.suppress(OSError):
                self.mark(reference, "traced", traceparent=traceparent)

    def traceparent(self, reference: str) -> str:
        """Return a report's trace context; empty if it is missing or unreadable."""
        if tracing.is_on():
            with contextlib.suppress(OSError):
                return str((self.marked(reference, "traced") or {}).get("traceparent", ""))
        return ""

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

    def waiting_in_call(self, reference: str) -> list[str]:
        """Return the other unacknowledged reports of the same lifeline call; floods last."""
        others = self.reports_of_same_call(reference)[1:]
        found = (self.report(each) for each in others if self.marked(each, "acked") is None)
        ordered = sorted(filter(None, found), key=lambda each: (each.source_count, each.severity))
        return [each.reference for each in ordered]

    def purge_settled(self, before: datetime) -> None:
        """Delete fully forwarded reports older than `before`, with their markers.

        They contain personal data, and notify retains its own copy. Old markers whose report never
        arrived from a peer are deleted too.
        """
        unsettled = set(self.unsettled())
        purged = set()
        for file in self._folder.glob("A-*.json"):
            if file.stem not in unsettled and file.stat().st_mtime < before.timestamp():
                file.unlink(missing_ok=True)
                purged.add(file.stem)
        for file in self._folder.glob("A-*"):
            reference = file.name.partition(".")[0]
            if file.suffix[1:] in _PURGED and not self._file(reference, "json").exists():
                with contextlib.suppress(FileNotFoundError):
                    if reference in purged or file.stat().st_mtime < before.timestamp():
                        file.unlink()

    def ensure_writable(self) -> None:
        """Raise OSError if the spool folder is not writable."""
        self._write("").unlink()

    def _file(self, reference: str, suffix: str) -> Path:
        return self._folder / f"{reference}.{suffix}"

    def _write(self, text: str, written_at: float | None = None) -> Path:
        arriving = self._folder / f".{new_id()}.arriving"
        with arriving.open("x", encoding="utf-8") as file:
            file.write(text)
            file.flush()
            if written_at is not None:
                os.utime(file.fileno(), (written_at, written_at))
            os.fsync(file.fileno())
        return arriving

    def _sync_folder(self) -> None:
        """Sync the directory, so that its entries survive a power cut."""
        descriptor = os.open(self._folder, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def _settled(handed: bool, acked: bool, reported: bool) -> bool:
    return handed and (reported or not acked)


def instant_of(facts: dict[str, Any] | None) -> datetime | None:
    """Return a marker's `at` timestamp; None if it is missing or invalid."""
    try:
        return datetime.fromisoformat(str((facts or {})["at"]))
    except KeyError, ValueError:
        return None
