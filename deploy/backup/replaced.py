"""Saves rows from the databases that a restore is about to replace.

Each service applies them when it starts; see `services/chassis/db/restoring.py`. The rows travel
as JSON, because either database may have another release's schema.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from tempfile import TemporaryFile

from psycopg2 import Error as DatabaseError

from deploy.backup.replaced_tables import CHANGES, COUNTERS, RESTORES
from deploy.postgres.server import Connection, rows
from services.chassis.ids import new_id

OVERLAP = timedelta(minutes=5)
"""A row has the time at which its transaction began, which may be before the backup's snapshot."""
_CREATE = """
CREATE TABLE IF NOT EXISTS restore_row (
    restore_id text, source text, position bigint, data jsonb NOT NULL,
    CONSTRAINT pk_restore_row PRIMARY KEY (restore_id, source, position))
"""
_NEWEST_ENTRY = "SELECT id FROM audit ORDER BY at DESC LIMIT 1"
_OF_OWNER = "SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = 'audit'::regclass"
_RESTORES = """
SELECT backup_at, at, is_complete FROM restore UNION ALL
SELECT (data ->> 'backup_at')::timestamptz, (data ->> 'at')::timestamptz, true FROM restore_row
WHERE source = 'note'
"""
"""One that has not been applied counts as complete here, because it is handed on as it is."""


def save(
    restored: Mapping[str, Connection],
    replaced: Mapping[str, Connection],
    backup_at: datetime,
    now: datetime,
) -> bool:
    """Leave a note of the restore, and the newer rows, in each restored database.

    `replaced` lacks the databases that cannot be reached. Returns whether all that has changed
    since the backup could be read. The caller commits.
    """
    restore_id, is_complete = new_id(), True
    for name, target in restored.items():
        [(owner,)] = rows(target, _OF_OWNER)
        target.cursor().execute(f'SET LOCAL ROLE "{owner}"; {_CREATE}; RESET ROLE')
        source = replaced.get(name)
        is_complete &= bool(source and _save_from(source, target, name, restore_id, backup_at))
    newest = [x for each in restored.values() for (x,) in rows(each, "SELECT max(at) FROM outbox")]
    times = {"backup_at": backup_at, "last_event_at": max(filter(None, [backup_at, *newest]))}
    note = {"id": restore_id, **times, "at": now, "is_complete": is_complete, "floors": {}}
    for target in restored.values():
        add = "INSERT INTO restore_row VALUES (%s, 'note', 1, %s)"
        target.cursor().execute(add, (restore_id, json.dumps(note, default=str)))
    return is_complete


def _save_from(
    source: Connection, target: Connection, name: str, restore_id: str, backup_at: datetime
) -> bool:
    """Copy what can be read, and return whether that was all."""
    try:
        [(entry_id,)] = rows(target, _NEWEST_ENTRY) or [("",)]
        has_restores = rows(source, "SELECT to_regclass('restore')") != [(None,)]
        earlier = rows(source, _RESTORES) if has_restores else []
        is_same_site = (
            bool(rows(source, "SELECT FROM audit WHERE id = %s", entry_id)) or not entry_id
        )
    except DatabaseError:
        return False
    # If an earlier restore went back beyond this backup, the database does not continue from it.
    continues = is_same_site and not any(start < backup_at < end for start, end, _ in earlier)
    tables = COUNTERS[name] | (CHANGES[name] if continues else {})
    tables |= RESTORES if has_restores and is_same_site else {}
    since = backup_at - OVERLAP
    known = [entry for (entry,) in rows(target, "SELECT id FROM audit WHERE at > %s", since)]
    queries = list(_queries(source, tables, {"id": restore_id, "since": since, "known": known}))
    if is_same_site:
        with suppress(DatabaseError):  # the table is missing until the first start or restore
            rows(source, "SELECT FROM restore_row LIMIT 1")
            queries.append("SELECT * FROM restore_row")
    if not _copy(source, target, queries):
        return False
    return continues and all(is_complete or end < backup_at for _, end, is_complete in earlier)


def _queries(
    source: Connection, tables: Mapping[str, str], values: Mapping[str, object]
) -> Iterator[str]:
    for table, condition in tables.items():
        query = (
            f"SELECT %(id)s, '{table}', row_number() OVER (), to_jsonb(saved) "  # noqa: S608 - constants
            f'FROM "{table}" AS saved WHERE {condition}'
        )
        yield source.cursor().mogrify(query, values).decode()


def _copy(source: Connection, target: Connection, queries: list[str]) -> bool:
    """Copy the rows of all the queries, or none if one fails: a part could read as deletions."""
    with TemporaryFile() as saved:
        try:
            for query in queries:
                source.cursor().copy_expert(f"COPY ({query}) TO STDOUT", saved)
        except DatabaseError:
            return False
        saved.seek(0)
        target.cursor().copy_expert("COPY restore_row FROM STDIN", saved)
    return True
