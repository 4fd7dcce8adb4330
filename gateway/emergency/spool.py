"""Emergency reports as files, durable before anybody is told that they were taken in.

For a report `A-7K3M9Q`: `A-7K3M9Q.json` is the report, `.rung` (written by the lifeline:
`{"at"}`) says that somebody was rung without notify, `.handed` that notify has it, `.acked`
(`{"at", "phone"}`) that the person on call took it by key press, `.told` that notify knows so.
`.<digest>.recorded` (`{"url"}`) is one recording of the caller, until notify has it. Earlier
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
KEPT = timedelta(days=7)
"""How long a report stays here after notify has all there is to have."""


class Spool:
    """A folder of reports; every write is complete and on disk, or not there."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)

    def keep(self, report: EmergencyReport) -> None:
        """Durable when this returns. FileExistsError: the reference is taken; OSError."""
        target = self._folder / f"{report.reference}.json"
        arriving = self._write(report.model_dump_json())
        try:
            target.hardlink_to(arriving)
        finally:
            arriving.unlink()
        self._sync_folder()

    def report(self, reference: str) -> EmergencyReport | None:
        """The report, or None when it is not here."""
        try:
            return EmergencyReport.model_validate_json(self._file(reference, "json").read_bytes())
        except (FileNotFoundError, ValueError):
            return None

    def references(self) -> Iterator[str]:
        """Every report that is here, in order of name."""
        for file in sorted(self._folder.glob("A-*.json")):
            yield file.stem

    def unsettled(self) -> list[str]:
        """Those notify does not have all of, by one look at the folder."""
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
        """Note how far it has come; durable when this returns."""
        self._write(json.dumps(facts)).replace(self._file(reference, mark))
        self._sync_folder()

    def mark_all(self, references: Sequence[str], mark: Mark, **facts: Any) -> None:
        """The same mark for many at the cost of one; one that is set stays."""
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
        """Return the URLs that notify does not have yet, by file name, oldest first."""
        files = sorted(self._folder.glob(f"{reference}.*recorded"), key=os.path.getmtime)
        return {file.name: str(json.loads(file.read_bytes())["url"]) for file in files}

    def remove_recording(self, name: str) -> None:
        """Delete one of `recordings`."""
        (self._folder / name).unlink(missing_ok=True)

    def marked(self, reference: str, mark: Mark) -> dict[str, Any] | None:
        """The facts of a mark, or None when it is not set."""
        try:
            facts: dict[str, Any] = json.loads(self._file(reference, mark).read_bytes() or b"{}")
        except FileNotFoundError:
            return None
        except ValueError:
            return {}
        return facts

    def is_settled(self, reference: str) -> bool:
        """Notify has the report, and the acknowledgement if there is one."""
        return _settled(*(self._file(reference, mark).exists() for mark in _DECISIVE))

    def reports_of_same_call(self, reference: str) -> list[str]:
        """The report and all others that the lifeline's same call told of."""
        rung = self.marked(reference, "rung")
        if not rung:
            return [reference]
        others = (file.stem for file in self._folder.glob("A-*.rung"))
        same = (each for each in others if self.marked(each, "rung") == rung)
        return [reference, *(each for each in same if each != reference)]

    def forget_settled(self, before: datetime) -> None:
        """Remove settled reports that old, and their marks: they hold personal data, and notify
        keeps them."""
        unsettled = set(self.unsettled())
        for file in self._folder.glob("A-*.json"):
            if file.stem not in unsettled and file.stat().st_mtime < before.timestamp():
                for suffix in ("json", *get_args(Mark)):
                    self._file(file.stem, suffix).unlink(missing_ok=True)

    def ensure_writable(self) -> None:
        """Raises OSError when nothing can be kept here."""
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
        """Make what the folder lists survive a power cut."""
        descriptor = os.open(self._folder, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def _settled(handed: bool, acked: bool, told: bool) -> bool:
    return handed and (told or not acked)


def instant_of(facts: dict[str, Any] | None) -> datetime | None:
    """The `at` of a mark."""
    try:
        return datetime.fromisoformat(str((facts or {})["at"]))
    except (KeyError, ValueError):
        return None
