"""Superuser access to PostgreSQL through psycopg2 and the command-line programs."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from typing import Any, Self
from urllib.parse import unquote, urlsplit

import psycopg2
from psycopg2 import extensions
from psycopg2.sql import Composable

Connection = extensions.connection
AS_TEXT = {
    "timezone": "UTC",
    "datestyle": "ISO",
    "intervalstyle": "postgres",
    "bytea_output": "hex",
}
"""Session settings that give a row the same text form, and checksum, on every server."""
NO_TIMEOUTS = {"idle_in_transaction_session_timeout": "0", "statement_timeout": "0"}
"""Session settings that disable timeouts, because dumping a large database is slow."""


def rows(connection: Connection, query: str | Composable, *values: object) -> list[tuple[Any, ...]]:
    """Execute a query and return all rows."""
    with connection.cursor() as cursor:
        cursor.execute(query, values or None)
        return cursor.fetchall()


class ProgramFailed(Exception):
    """`pg_dump` or `pg_restore` failed. The message holds its error output."""


@dataclass(frozen=True)
class Server:
    """The address and superuser credentials of a PostgreSQL server."""

    host: str
    port: int
    user: str
    password: str

    @classmethod
    def at(cls, url: str) -> Self:
        """Create a `Server` from a database URL."""
        parts = urlsplit(url)
        return cls(
            host=parts.hostname or "127.0.0.1",
            port=parts.port or 5432,
            user=unquote(parts.username or ""),
            password=unquote(parts.password or ""),
        )

    @contextmanager
    def connected(self, database: str, *, autocommit: bool = False) -> Iterator[Connection]:
        """Yield a connection and close it on exit, rolling back any uncommitted work."""
        options = " ".join(f"-c {name}={value}" for name, value in (AS_TEXT | NO_TIMEOUTS).items())
        connection = psycopg2.connect(
            host=self.host,
            port=self.port,
            user=self.user,
            password=self.password,
            dbname=database,
            options=options,
            application_name="backup",
        )
        connection.autocommit = autocommit
        with closing(connection):
            yield connection

    def execute(self, database: str, *statements: str) -> None:
        """Execute statements in autocommit mode, since some cannot run in a transaction."""
        with self.connected(database, autocommit=True) as connection:
            for statement in statements:
                connection.cursor().execute(statement)

    def run(self, program: str, *arguments: str) -> None:
        """Run a PostgreSQL program. Raises ProgramFailed.

        The password is passed in the environment, so that it does not appear in process listings.
        """
        done = subprocess.run(
            [program, *arguments],
            env={
                **os.environ,
                "PGHOST": self.host,
                "PGPORT": str(self.port),
                "PGUSER": self.user,
                "PGPASSWORD": self.password,
            },
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode != 0:
            raise ProgramFailed(f"{program}: {done.stderr.strip()}")
