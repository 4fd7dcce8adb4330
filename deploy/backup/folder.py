"""The layout of the backup folder.

- `objects/`: one copy of each stored file, shared by all backups.
- `2026-12-23T010000/`: one backup. It holds a dump of each database, the emergency reports, the
  lifeline's state, `files.json` (stored files and their sizes), `missing.json` and `contents.json`,
  which is written last and marks the backup as complete.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from deploy.backup.databases import Contents
from deploy.backup.stored_files import Sizes, delete_unreferenced
from services.chassis.objects.folder import SUFFIX, FolderStore

RETENTION = timedelta(days=30)
"""Retention of backups. Data erased in the portal disappears from all backups after this time."""
_NAME, _NAMES = "%Y-%m-%dT%H%M%S", "????-??-??T??????"


class NoBackup(Exception):
    """The requested backup does not exist, or there are no backups."""


@dataclass(frozen=True)
class Backup:
    """The folder of one backup."""

    folder: Path

    @property
    def taken_at(self) -> datetime:
        return datetime.strptime(self.folder.name, _NAME).replace(tzinfo=UTC)

    @property
    def reports(self) -> Path:
        return self.folder / "reports"

    @property
    def lifeline(self) -> Path:
        return self.folder / "lifeline"

    def database(self, name: str) -> Path:
        """Return the path of a database's dump, which plain `pg_restore` can also read."""
        return self.folder / f"{name}.dump"

    @property
    def is_whole(self) -> bool:
        return (self.folder / "contents.json").exists()

    @property
    def files(self) -> Sizes:
        return dict(json.loads((self.folder / "files.json").read_text()))

    @property
    def contents(self) -> dict[str, Contents]:
        return dict(json.loads((self.folder / "contents.json").read_text()))

    @property
    def missing(self) -> list[str]:
        """The hashes of the documents' files that were missing or damaged in the portal's store."""
        file = self.folder / "missing.json"
        return list(json.loads(file.read_text())) if file.exists() else []

    def complete(self, files: Sizes, contents: Mapping[str, Contents], missing: list[str]) -> None:
        """Write the manifest files that mark the backup as complete."""
        (self.folder / "files.json").write_text(json.dumps(files))
        (self.folder / "missing.json").write_text(json.dumps(missing))
        draft = self.folder / "contents.json.new"
        draft.write_text(json.dumps(contents, indent=1))
        draft.rename(self.folder / "contents.json")


@dataclass(frozen=True)
class Backups:
    """The folder that holds all backups."""

    root: Path

    @property
    def objects(self) -> FolderStore:
        return FolderStore(self.root / "objects")

    def begin(self, at: datetime) -> Backup:
        """Create the folder of a new backup, with mode 0700 because it will hold personal data.

        Raises OSError if the backup root is missing, for example because a disk is not mounted.
        """
        folder = self.root / at.strftime(_NAME)
        folder.mkdir(mode=0o700)
        return Backup(folder)

    def whole(self) -> list[Backup]:
        """Return the complete backups, oldest first."""
        found = [Backup(folder) for folder in sorted(self.root.glob(_NAMES))]
        return [backup for backup in found if backup.is_whole]

    def find(self, name: str = "") -> Backup:
        """Return the named backup, or the newest if `name` is empty. Raises NoBackup."""
        named = [backup for backup in self.whole() if name in ("", backup.folder.name)]
        if not named:
            raise NoBackup(f"There is no {f'backup {name}' if name else 'backup'} in {self.root}.")
        return named[-1]

    def has_every_file(self) -> bool:
        """Return whether every stored file that a complete backup lists is here."""
        try:
            keys = {key for backup in self.whole() for key in backup.files}
        except OSError, ValueError:
            return False
        return all((self.root / "objects" / f"{key}{SUFFIX}").exists() for key in keys)

    def delete_expired(self, now: datetime) -> None:
        """Delete expired and incomplete backups and their files, but never the newest good one."""
        last, oldest = self.find().folder.name, (now - RETENTION).strftime(_NAME)
        for folder in self.root.glob(_NAMES):
            outlived = folder.name < oldest or not Backup(folder).is_whole
            if outlived and folder.name < last:
                shutil.rmtree(folder)
        delete_unreferenced(self.objects, (backup.files for backup in self.whole()))
