"""Database dump and restore with `pg_dump`, verified by row counts and checksums."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from psycopg2.sql import SQL, Identifier

from deploy.postgres.roles import DATABASES, create_database_statement, grant_statements
from deploy.postgres.server import Connection, ProgramFailed, Server, rows

Contents = dict[str, list[str]]
"""Table name -> its row count and the sum of its row hashes."""

_TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY tablename"
_CONTENTS = """
SELECT count(*)::text, coalesce(sum(hashtextextended(CAST(this_row AS text), 0)::numeric), 0)::text
FROM {} AS this_row
"""
_USERS = """
SELECT DISTINCT application_name FROM pg_stat_activity
WHERE datname = ANY(%s) AND backend_type = 'client backend' ORDER BY application_name
"""
_PUBLISH_AGAIN = """
UPDATE outbox SET published_at = NULL
WHERE published_at > (SELECT max(published_at) FROM outbox) - interval '1 day'
"""
"""Republishes the last day's events, as broker queues are not backed up. Consumers deduplicate."""
_SKIP_REVISIONS = """
UPDATE on_call
SET revision = greatest(revision, extract(epoch FROM now() - timestamptz '2025-01-01Z')::integer)
"""
"""Exceeds every revision issued so far, also after earlier restores, as rosters change rarely."""
_EXPIRE_ROSTERS = """
DO $$ BEGIN UPDATE on_call SET told_until = now();
EXCEPTION WHEN undefined_column THEN NULL;  -- a backup from before the roster existed
END $$
"""


def save(server: Server, database: str, seen: Connection, file: Path) -> Contents:
    """Dump the snapshot of the connection `seen`, and return its row counts and checksums."""
    [(snapshot,)] = rows(seen, "SELECT pg_export_snapshot()")
    server.run(
        "pg_dump",
        "--format=custom",
        f"--snapshot={snapshot}",
        f"--file={file}",
        f"--dbname={database}",
    )
    return contents(seen)


def contents(connection: Connection) -> Contents:
    """Return the row count and checksum of every table."""
    found = {}
    for (table,) in rows(connection, _TABLES):
        [(count, hashes)] = rows(connection, SQL(_CONTENTS).format(Identifier(table)))
        found[table] = [count, hashes]
    return found


def document_hashes(documents: Connection) -> set[str]:
    """Return the SHA-256 of every accepted document's file. A new database has no tables yet."""
    if ("document",) not in rows(documents, _TABLES):
        return set()
    accepted = "SELECT DISTINCT sha256 FROM document WHERE state = 'accepted' AND sha256 <> ''"
    return {sha256 for (sha256,) in rows(documents, accepted)}


def connected_clients(server: Server) -> list[str]:
    """Return the application names of the clients connected to the portal's databases."""
    with server.connected("postgres") as connection:
        return [
            name or "an unnamed client" for (name,) in rows(connection, _USERS, list(DATABASES))
        ]


def restore_to_temporary(server: Server, database: str, file: Path) -> Contents:
    """Restore a dump under a temporary name, and return its row counts and checksums."""
    temporary = temporary_name(database)
    drop_temporary(server, database)
    server.execute("postgres", create_database_statement(database, called=temporary))
    try:
        server.run("pg_restore", f"--dbname={temporary}", str(file))
    except ProgramFailed as failure:
        # From version 17, pg_restore begins with a setting that earlier servers do not have.
        if not ('"transaction_timeout"' in str(failure) and str(failure).endswith("restore: 1")):
            raise
    with server.connected(temporary) as connection:
        return contents(connection)


def drop_temporary(server: Server, database: str) -> None:
    """Drop what `restore_to_temporary` created, if it exists."""
    server.execute("postgres", f"DROP DATABASE IF EXISTS {temporary_name(database)}")


def swap_in(server: Server, database: str) -> None:
    """Drop the current database and rename the restored one to replace it."""
    server.execute(temporary_name(database), _PUBLISH_AGAIN)
    server.execute(
        "postgres",
        f"DROP DATABASE IF EXISTS {database}",
        f"ALTER DATABASE {temporary_name(database)} RENAME TO {database}",
    )
    server.execute(database, *grant_statements(database))


def republish_rosters(server: Server, database: str) -> None:
    """Make notify publish its restored on-call rosters under revisions that the lifelines accept.

    A lifeline whose folder was not restored would ignore the revisions that are issued again.
    """
    server.execute(database, _SKIP_REVISIONS, _EXPIRE_ROSTERS)


def differences(saved: Mapping[str, Contents], restored: Mapping[str, Contents]) -> list[str]:
    """Return the tables, as `database.table`, whose restored contents differ from the backup."""
    return [
        f"{database}.{table}"
        for database in saved
        for table in sorted(saved[database].keys() | restored[database].keys())
        if saved[database].get(table) != restored[database].get(table)
    ]


def temporary_name(database: str) -> str:
    """Return the name of a restored database until it is swapped in."""
    return f"{database}_restored"
