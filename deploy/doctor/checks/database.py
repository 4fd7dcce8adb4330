"""A service's login, schema version and privileges in PostgreSQL."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing

import psycopg2
from psycopg2.extensions import parse_dsn

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from services.chassis.db.migrate import is_current
from services.chassis.settings import settings

PRIVILEGES = """
SELECT rolsuper OR has_schema_privilege('public', 'CREATE'),
       array(SELECT relname::text FROM pg_class
             WHERE relkind IN ('r', 'p') AND relnamespace = 'public'::regnamespace
               AND NOT (has_table_privilege(oid, 'SELECT') AND has_table_privilege(oid, 'INSERT'))
             ORDER BY 1)
FROM pg_roles WHERE rolname = current_user
"""
DURABILITY = ("fsync", "full_page_writes", "synchronous_commit")


def check_database() -> Iterator[Problem]:
    """Check that the service can write durably to a migrated database but not alter it."""
    service, url = settings().service, settings().database_url
    dsn = url.replace("postgresql+psycopg2", "postgresql")
    try:
        given = parse_dsn(dsn)
    except psycopg2.ProgrammingError:
        yield Problem("invalid_url", {"service": service})
        return
    server = f"{given.get('host', '')}:{given.get('port', '5432')}"
    try:
        connection = psycopg2.connect(dsn, connect_timeout=int(TIMEOUT_SECONDS))
    except psycopg2.OperationalError as error:
        # libpq gives no SQLSTATE for a failed connection; FATAL means that the server answered.
        if reason := str(error).partition("FATAL:")[2].strip():
            yield Problem("rejected", {"service": service, "reason": reason.splitlines()[0]})
        else:
            yield Problem("unreachable", {"server": server})
        return
    with closing(connection), connection.cursor() as cursor:
        for name in DURABILITY:
            cursor.execute("SELECT current_setting(%s)", [name])
            if cursor.fetchall() == [("off",)]:
                yield Problem("not_durable", {"parameter": name})
        cursor.execute("SELECT current_setting('transaction_read_only')")
        if cursor.fetchall() == [("on",)]:
            yield Problem("read_only", {"service": service})
        cursor.execute(PRIVILEGES)
        [(may_alter, closed_tables)] = cursor.fetchall()
    if may_alter:
        yield Problem("too_privileged", {"service": service}, "warning")
    if closed_tables:
        yield Problem("no_privilege", {"service": service, "tables": ", ".join(closed_tables[:5])})
    elif not is_current(service, url):
        yield Problem("not_migrated", {"service": service})
