"""`python -m deploy.export FOLDER --utility CODE`, with SUPERUSER_URL and OBJECT_STORE set.

Files that the export for an archive has written to FOLDER/archive are not copied again.
"""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path

from psycopg2 import Error as DatabaseError
from sqlalchemy.exc import DBAPIError

from deploy.backup.snapshot import consistent_snapshot
from deploy.export import derived
from deploy.export.files import FILES
from deploy.export.folder import Folder
from deploy.export.tables import columns_of, read, unknown_tables
from deploy.postgres.server import Connection, Server, rows
from services.chassis.objects import store_from


def export(out: Folder, server: Server, seen: Mapping[str, Connection], utility: str) -> list[str]:
    """Export the snapshots in `seen`, and return what is missing. Raises LookupError."""
    if not rows(seen["identity"], "SELECT 1 FROM utility WHERE utility = %s", utility):
        raise LookupError(f"There is no utility named {utility}.")
    for name in dict.fromkeys(file.name for files in FILES.values() for file in files):
        table = read(seen, name, utility)
        out.write_table(name, map(out.with_file, table) if name == "documents" else table)
    out.write_table("meters", derived.meters(read(seen, "meter_history", utility)))
    out.write_table("open_cases", derived.open_cases(server, seen["cases"], utility))
    out.finish()
    return out.missing + [
        f"table {table} in {database}: unknown to this release, and not exported"
        for database, connection in seen.items()
        for table in unknown_tables(database, columns_of(connection))
    ]


def main() -> int:
    """Run the export and return the exit status: 1 if anything is missing."""
    parser = argparse.ArgumentParser(prog="python -m deploy.export")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--utility", required=True, help="the short name of the utility")
    chosen = parser.parse_args()
    try:
        server = Server.at(os.environ["SUPERUSER_URL"])
        store = store_from(os.environ["OBJECT_STORE"], create=False)
        with closing(Folder(chosen.folder, store)) as out, consistent_snapshot(server) as seen:
            problems = export(out, server, seen, chosen.utility)
    except (DatabaseError, DBAPIError, LookupError, OSError) as error:
        sys.stderr.write(f"{error}\n")
        return 1
    sys.stdout.write("\n".join([*problems, f"Exported; {len(problems)} files are missing.\n"]))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
