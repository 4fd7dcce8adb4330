"""The folder of one export: its files and their checksums."""

import hashlib
import json
import os
import re
import sqlite3
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from deploy.export.tables import Row
from services.chassis.objects import NoSuchObject, ObjectStore, content_key

CHECKSUMS = "SHA256SUMS"


class Folder:
    """Writes the files of one export, and records their checksums. Close it afterwards."""

    def __init__(self, root: Path, store: ObjectStore) -> None:
        self.missing: list[str] = []
        self._root, self._store = root, store
        self._written = sqlite3.connect("")  # a temporary file, as there can be millions of files
        self._written.execute("CREATE TABLE file (sha256, name UNIQUE, PRIMARY KEY (sha256, name))")
        with suppress(FileNotFoundError), (root / "archive" / CHECKSUMS).open() as lines:
            for line in lines:
                sha256, _, name = line.rstrip("\n").partition("  ")
                self._record(f"archive/{name}", sha256)

    def write_table(self, name: str, table: Iterable[Row]) -> None:
        """Write one JSON object to a line."""
        lines = (json.dumps(row, ensure_ascii=False, default=str) for row in table)
        self._write(f"{name}.jsonl", (f"{line}\n".encode() for line in lines))

    def with_file(self, document: Row) -> Row:
        """Copy a document's file, and add its path. That is None if it is missing or damaged."""
        sha256 = document["sha256"]
        if sha256 and not self._path_of(sha256):
            suffix = "".join(re.findall(r"\.[A-Za-z0-9]{1,8}$", document["filename"]))
            with suppress(NoSuchObject):
                self._write(f"files/{sha256}{suffix.lower()}", self._store.get(content_key(sha256)))
        if not (path := self._path_of(sha256)):
            self.missing.append(f"document {document['document_id']}: file missing or damaged")
        return document | {"path": path}

    def finish(self) -> None:
        """Write the checksums, once everything that they list is on disk."""
        os.sync()
        listed = self._written.execute("SELECT sha256, name FROM file ORDER BY name")
        with (self._root / CHECKSUMS).open("w") as file:
            file.writelines(f"{sha256}  {name}\n" for sha256, name in listed)

    def close(self) -> None:
        """Delete the temporary list of files."""
        self._written.close()

    def _path_of(self, sha256: str) -> str | None:
        found = self._written.execute("SELECT name FROM file WHERE sha256 = ?", [sha256]).fetchone()
        return found[0] if found else None

    def _record(self, name: str, sha256: str) -> None:
        self._written.execute("REPLACE INTO file VALUES (?, ?)", [sha256, name])

    def _write(self, name: str, chunks: Iterable[bytes]) -> None:
        path, digest = self._root / name, hashlib.sha256()
        path.parent.mkdir(exist_ok=True)
        with path.open("wb") as file:
            for chunk in chunks:
                file.write(chunk)
                digest.update(chunk)
        self._record(name, digest.hexdigest())
