"""Backup of the state outside the databases: emergency reports and the lifeline service's files.

Each report in the gateway's spool has marker files. The markers `.handed` and `.told` record
receipt by the notify service, so they must not be newer than that service's database. All other
files may be newer, and a restore preserves them.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Collection
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from services.chassis.objects import LAST_RESTORE, ObjectStore

KNOWN_TO_NOTIFY = (".handed", ".told")


def known_to_notify(spool: Path | None) -> set[str]:
    """Return the marker files that record receipt by the notify service.

    Call this before taking the database snapshot.
    """
    return {file.name for file in _complete_files(spool) if file.suffix in KNOWN_TO_NOTIFY}


def save(spool: Path | None, known: Collection[str], target: Path) -> int:
    """Copy the reports and their markers, and return the number of reports.

    Of the markers that record receipt by notify, only those in `known` are copied.
    """
    target.mkdir()
    for file in _complete_files(spool):
        if file.suffix not in KNOWN_TO_NOTIFY or file.name in known:
            with suppress(FileNotFoundError):  # deleted since the folder was listed
                shutil.copy2(file, target)
    return len(list(target.glob("*.json")))


def restore(kept: Path, spool: Path) -> int:
    """Restore the missing reports, and return the number of reports in the spool.

    Receipt markers newer than the backup are deleted, so those reports are sent to notify again.
    """
    for name in known_to_notify(spool) - known_to_notify(kept):
        (spool / name).unlink()
    for file in _complete_files(kept):
        if not (spool / file.name).exists():
            shutil.copy2(file, spool)
    return len(list(spool.glob("*.json")))


def announce_restore(store: ObjectStore, backup_at: datetime, now: datetime) -> None:
    """Store the period that a restore has undone, so that each gateway resends its reports."""
    note = {"backup_at": backup_at.isoformat(), "at": now.isoformat()}
    store.put(LAST_RESTORE, [json.dumps(note).encode()])


def replace_folder(source: Path, target: Path) -> None:
    """Replace the contents of `target` with those of `source`.

    The lifeline's files must not be newer than the database, because the newer of two on-call lists
    takes precedence.
    """
    for each in target.iterdir():
        if each.is_dir():
            shutil.rmtree(each)
        else:
            each.unlink()
    shutil.copytree(source, target, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".*"))


def _complete_files(folder: Path | None) -> list[Path]:
    """List a folder, skipping files that are still being written (names starting with a dot)."""
    files = folder.iterdir() if folder else ()
    return [file for file in files if not file.name.startswith(".")]
