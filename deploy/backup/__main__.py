"""`python -m deploy.backup save`, `check [NAME]` and `restore [NAME]`.

SUPERUSER_URL, OBJECT_STORE, SPOOL_DIR and LIFELINE_DIR locate the data, and BACKUPS the backups.
The two folders are optional, because replicated gateways share theirs with no other process.
The portal can run during a backup or a check, but must be stopped for a restore.
`restore-databases NAME` fills only the databases, when a site moves to a new PostgreSQL server.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterable
from contextlib import ExitStack, suppress
from datetime import UTC, datetime
from pathlib import Path

from psycopg2 import Error as DatabaseError

from deploy.backup import databases, replaced, reports, stored_files
from deploy.backup.folder import Backup, Backups, NoBackup
from deploy.backup.snapshot import consistent_snapshot
from deploy.postgres.roles import DATABASES
from deploy.postgres.server import ProgramFailed, Server
from services.chassis import clock
from services.chassis.objects import LAST_BACKUP, hash_in, store_from

_COMPARED = "What was withdrawn, shielded or erased since the backup is applied again at the start."
_NOT_COMPARED = (
    "Not all that has changed since the backup is known. Every session ends. Keys, webhooks and "
    "the public journal are paused until an administrator has reviewed them."
)
_REVIEW = "Staff find the report and their tasks at /gjenoppretting in the operator portal."


class StillRunning(Exception):
    """A restore was refused because clients are still connected to the databases."""


def save(backups: Backups, now: datetime) -> str:
    """Take a consistent backup and return a summary.

    Files are copied both before and after the database snapshot, so that files deleted or added
    during the backup are included.
    """
    server = Server.at(os.environ["SUPERUSER_URL"])
    # A mistyped bucket must fail the backup, not be created and saved as empty.
    store = store_from(os.environ["OBJECT_STORE"], create=False)
    spool, lifeline = _folder("SPOOL_DIR"), _folder("LIFELINE_DIR")
    backup = backups.begin(now)
    backup.lifeline.mkdir()
    if lifeline:
        reports.replace_folder(lifeline, backup.lifeline)
    known = reports.known_to_notify(spool)
    files = stored_files.copy_new(store, backups.objects)
    with consistent_snapshot(server) as seen:
        contents = {
            name: databases.save(server, name, seen[name], backup.database(name))
            for name in DATABASES
        }
        needed = databases.document_hashes(seen["documents"])
    files |= stored_files.copy_new(store, backups.objects)
    missing = needed.difference(map(hash_in, files))
    files |= stored_files.with_hashes(backups.objects, missing)  # so that the copies do not expire
    count = reports.save(spool, known, backup.reports)
    backup.complete(files, contents, sorted(missing))
    store.put(LAST_BACKUP, [json.dumps({"at": now.isoformat()}).encode()])
    backups.delete_expired(now)
    saved = f"Saved {backup.folder}: {_summary(contents)}, {len(files)} files, {count} reports."
    return "\n".join([saved, *(f"missing or damaged in the portal: {x}" for x in backup.missing)])


def restore(backups: Backups, name: str, *, trust_current: bool) -> tuple[str, bool]:
    """Restore and verify a backup. Return a summary and whether everything matched.

    The current databases are replaced only after all four have been restored and verified. Raises
    StillRunning.
    """
    server, store = Server.at(os.environ["SUPERUSER_URL"]), store_from(os.environ["OBJECT_STORE"])
    backup, stopped_at = backups.find(name), clock.now()
    contents, failure = _verified(server, backup)
    if failure:
        return failure, False
    lost = stored_files.restore(backups.objects, store, backup.files)
    is_complete = _save_newer_rows(server, backup, stopped_at, DATABASES if trust_current else ())
    for database in DATABASES:
        databases.swap_in(server, database)
    databases.republish_rosters(server, "notify")
    reports.announce_restore(store, backup.taken_at, datetime.now(UTC))
    if lifeline := _restorable("LIFELINE_DIR"):
        reports.replace_folder(backup.lifeline, lifeline)
    spool = _restorable("SPOOL_DIR")
    count = reports.restore(backup.reports, spool) if spool else 0
    found = f"{_summary(contents)}, {len(backup.files) - len(lost)} files, {count} reports"
    lines = [f"Restored {backup.folder}: {found}; {len(lost)} differences."]
    lines += [_COMPARED if is_complete else _NOT_COMPARED, _REVIEW]
    if not spool and any(backup.reports.iterdir()):
        lines.append(f"There is no writable SPOOL_DIR. Copy {backup.reports} to a gateway's spool.")
    return "\n".join(
        [*lines, *(f"missing or damaged in the backup: {key}" for key in lost)]
    ), not lost


def _save_newer_rows(server: Server, backup: Backup, now: datetime, trusted: Iterable[str]) -> bool:
    with ExitStack() as stack:
        restored = {
            name: stack.enter_context(server.connected(databases.temporary_name(name)))
            for name in DATABASES
        }
        current = {}
        for name in trusted:
            with suppress(DatabaseError):  # the database is gone
                current[name] = stack.enter_context(server.connected(name, autocommit=True))
        is_complete = replaced.save(restored, current, backup.taken_at, now)
        for connection in restored.values():
            connection.commit()
    return is_complete


def restore_databases(backups: Backups, name: str) -> tuple[str, bool]:
    """Fill a new server from a backup that the old one has just given. Return as `restore` does."""
    server, backup = Server.at(os.environ["SUPERUSER_URL"]), backups.find(name)
    contents, failure = _verified(server, backup)
    for database in () if failure else DATABASES:
        databases.swap_in(server, database)
    return failure or f"Moved {_summary(contents)}; 0 differences.", not failure


def _verified(server: Server, backup: Backup) -> tuple[dict[str, databases.Contents], str]:
    """Restore under temporary names. Return the contents, and a message if they differ."""
    if users := databases.connected_clients(server):
        raise StillRunning(
            f"Stop the portal first; these clients are connected: {', '.join(users)}."
        )
    contents = _restore_to_temporary(server, backup)
    differing = ", ".join(databases.differences(backup.contents, contents))
    return contents, differing and f"Nothing was replaced: verification failed for {differing}."


def check(backups: Backups, name: str) -> tuple[str, bool]:
    """Restore a backup beside the databases, and read its files. Return as `restore` does.

    A damaged file is copied again if the store has it, since a backup skips files that it has.
    """
    server, backup = Server.at(os.environ["SUPERUSER_URL"]), backups.find(name)
    try:
        contents = _restore_to_temporary(server, backup)
    finally:
        for database in DATABASES:
            databases.drop_temporary(server, database)
    store = store_from(os.environ["OBJECT_STORE"], create=False)
    damaged = stored_files.damaged(backups.objects, backup.files)
    lost = stored_files.repair(store, backups.objects, damaged)
    lost += sorted(set(backup.missing).difference(map(hash_in, backup.files)))
    problems = [
        *(f"differs when restored: {x}" for x in databases.differences(backup.contents, contents)),
        *(f"missing or damaged in the backup: {key}" for key in lost),
    ]
    found = f"{_summary(contents)}, {len(backup.files)} files"
    lines = [f"Checked {backup.folder}: {found}; {len(problems)} differences.", *problems]
    lines += [f"was damaged, and has been copied again: {x}" for x in damaged if x not in lost]
    return "\n".join(lines), not problems


def _restore_to_temporary(server: Server, backup: Backup) -> dict[str, databases.Contents]:
    restored = {}
    for name in DATABASES:
        try:
            restored[name] = databases.restore_to_temporary(server, name, backup.database(name))
        except ProgramFailed as error:
            problem = f"{name}.dump in the backup {backup.folder.name} could not be restored"
            advice = "The portal's data is unchanged. Use an older backup, or the off-host copy."
            raise ProgramFailed(f"{problem}: {error}\n{advice}") from None
    return restored


def _folder(setting: str) -> Path | None:
    return Path(value) if (value := os.environ.get(setting)) else None


def _restorable(setting: str) -> Path | None:
    """Return a folder unless it is unset or read-only, as an image's unused mount point is."""
    folder = _folder(setting)
    return None if folder is None or os.statvfs(folder).f_flag & os.ST_RDONLY else folder


def _summary(contents: dict[str, databases.Contents]) -> str:
    tables = [table for tables in contents.values() for table in tables.values()]
    return f"{len(tables)} tables with {sum(int(count) for count, _ in tables)} rows"


def main(arguments: list[str]) -> int:
    """Run the command. Return 0 on success, or print an error and return 1."""
    backups = Backups(Path(os.environ["BACKUPS"]))
    try:
        match arguments:
            case ["save"]:
                message, succeeded = save(backups, datetime.now(UTC)), True
            case ["restore", "--ignore-current", *name] if len(name) < 2:
                message, succeeded = restore(backups, "".join(name), trust_current=False)
            case ["restore", *name] if len(name) < 2:
                message, succeeded = restore(backups, "".join(name), trust_current=True)
            case ["restore-databases", only]:
                message, succeeded = restore_databases(backups, only)
            case ["check", *name] if len(name) < 2:
                message, succeeded = check(backups, "".join(name))
            case _:
                usage = "save | check [NAME] | restore [--ignore-current] [NAME]"
                message, succeeded = f"usage: python -m deploy.backup {usage}", False
    except (DatabaseError, NoBackup, OSError, ProgramFailed, StillRunning) as error:
        message, succeeded = str(error).strip(), False
    (sys.stdout if succeeded else sys.stderr).write(f"{message}\n")
    return 0 if succeeded else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
