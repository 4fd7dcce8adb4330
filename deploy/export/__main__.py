"""`python -m deploy.export FOLDER --utility CODE`, with SUPERUSER_URL and OBJECT_STORE set.

Files that the export for an archive has written to FOLDER/archive are not copied again.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date
from itertools import chain, groupby
from operator import itemgetter
from pathlib import Path
from typing import Any

from psycopg2 import Error as DatabaseError

from deploy.backup.snapshot import consistent_snapshot
from deploy.export.tables import AUDIT, TABLES
from deploy.postgres.server import Connection, Server, rows
from services.cases.meters.rules import Fact, derive
from services.chassis.norway.same_place import Place
from services.chassis.objects import NoSuchObject, ObjectStore, content_key, store_from

Row = dict[str, Any]
CHECKSUMS = "SHA256SUMS"


class Export:
    """Writes the files of one export, and records their checksums."""

    def __init__(self, root: Path, store: ObjectStore) -> None:
        self.missing: list[str] = []
        self._root, self._store = root, store
        self._checksums: dict[str, str] = {}
        with suppress(FileNotFoundError):
            for line in (root / "archive" / CHECKSUMS).read_text("utf-8").splitlines():
                sha256, _, name = line.partition("  ")
                self._checksums[f"archive/{name}"] = sha256
        self._paths = {sha256: name for name, sha256 in self._checksums.items()}

    def write_table(self, name: str, table: Iterable[Row]) -> None:
        """Write one JSON object to a line."""
        lines = (json.dumps(row, ensure_ascii=False, default=str) for row in table)
        self._write(f"{name}.jsonl", (f"{line}\n".encode() for line in lines))

    def with_file(self, document: Row) -> Row:
        """Copy a document's file, and add its path. That is None if it is missing or damaged."""
        sha256 = document["sha256"]
        if sha256 and sha256 not in self._paths:
            suffix = "".join(re.findall(r"\.[A-Za-z0-9]{1,8}$", document["filename"]))
            name = f"files/{sha256}{suffix.lower()}"
            with suppress(NoSuchObject):
                self._write(name, self._store.get(content_key(sha256)))
            if self._checksums.get(name) == sha256:
                self._paths[sha256] = name
        if sha256 not in self._paths:
            self.missing.append(f"document {document['document_id']}: file missing or damaged")
        return document | {"path": self._paths.get(sha256)}

    def finish(self) -> None:
        """Write the checksums, once everything that they list is on disk."""
        os.sync()
        lines = (f"{sha256}  {name}\n" for name, sha256 in self._checksums.items())
        (self._root / CHECKSUMS).write_text("".join(lines), "utf-8")

    def _write(self, name: str, chunks: Iterable[bytes]) -> None:
        path, digest = self._root / name, hashlib.sha256()
        path.parent.mkdir(exist_ok=True)
        with path.open("wb") as file:
            for chunk in chunks:
                file.write(chunk)
                digest.update(chunk)
        self._checksums[name] = digest.hexdigest()


def export(root: Path, utility: str) -> list[str]:
    """Export one moment's data, and return what is missing. Raises LookupError."""
    out = Export(root, store_from(os.environ["OBJECT_STORE"], create=False))
    with consistent_snapshot(Server.at(os.environ["SUPERUSER_URL"])) as seen:
        if not rows(seen["identity"], "SELECT 1 FROM utility WHERE utility = %s", utility):
            raise LookupError(f"There is no utility named {utility}.")
        for name, (database, query) in TABLES.items():
            table = _read(seen[database], query, utility)
            out.write_table(name, map(out.with_file, table) if name == "documents" else table)
        history = _read(seen["cases"], TABLES["meter_history"].query, utility)
        out.write_table("meters", _meters(history))
        logs = (_read(connection, AUDIT, utility) for connection in seen.values())
        out.write_table("audit", chain.from_iterable(logs))
    out.finish()
    return out.missing


def _read(connection: Connection, query: str, utility: str) -> Iterator[Row]:
    with connection.cursor(name="export") as cursor:  # a named cursor fetches in batches
        cursor.execute(f"SELECT row_to_json(own) FROM ({query}) AS own", {"utility": utility})
        yield from (row for (row,) in cursor)


def _meters(history: Iterable[Row]) -> Iterator[Row]:
    """Yield each meter as the register shows it."""
    for _, facts in groupby(history, itemgetter("key")):
        meter = derive([_fact(each) for each in facts])
        state = {name: getattr(meter, name) for name in ("reading", "read_on", "removed_on")}
        yield {"key": meter.key, "number": meter.number, **meter.place._asdict(), **state}


def _fact(row: Row) -> Fact:
    days = {k: v and date.fromisoformat(v) for k, v in row.items() if k.endswith("_on")}
    values = row | days | {"place": Place._make(row[name] for name in Place._fields)}
    return Fact._make(values[name] for name in Fact._fields)


def main() -> int:
    """Run the export and return the exit status: 1 if anything is missing."""
    parser = argparse.ArgumentParser(prog="python -m deploy.export")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--utility", required=True, help="the short name of the utility")
    chosen = parser.parse_args()
    try:
        problems = export(chosen.folder, chosen.utility)
    except (DatabaseError, LookupError, OSError) as error:
        sys.stderr.write(f"{error}\n")
        return 1
    sys.stdout.write("\n".join([*problems, f"Exported; {len(problems)} files are missing.\n"]))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
