"""The database server, for Python and for PostgreSQL's own programs."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from typing import Any, Self
from urllib.parse import urlsplit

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
"""So that a row reads the same at every server."""
NO_TIMEOUTS = {"idle_in_transaction_session_timeout": "0", "statement_timeout": "0"}
"""A large database takes longer than any request may."""


def rows(
    connection: Connection, question: str | Composable, *values: object
) -> list[tuple[Any, ...]]:
    """All that the question finds."""
    with connection.cursor() as cursor:
        cursor.execute(question, values or None)
        return cursor.fetchall()


class ProgramFailed(Exception):
    """`pg_dump` or `pg_restore` gave up; the message is its own."""


@dataclass(frozen=True)
class Server:
    """Where the databases are, as a superuser."""

    host: str
    port: int
    user: str
    password: str

    @classmethod
    def at(cls, url: str) -> Self:
        """From an address as the services have it."""
        parts = urlsplit(url)
        return cls(
            host=parts.hostname or "127.0.0.1",
            port=parts.port or 5432,
            user=parts.username or "",
            password=parts.password or "",
        )

    @contextmanager
    def connected(self, database: str, *, autocommit: bool = False) -> Iterator[Connection]:
        """A connection that is closed at the end, whatever was not committed then undone."""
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
        """Each statement by itself, since some allow no transaction around them."""
        with self.connected(database, autocommit=True) as connection:
            for statement in statements:
                connection.cursor().execute(statement)

    def run(self, program: str, *arguments: str) -> None:
        """One of PostgreSQL's programs, with the password where no list of processes shows it.

        Raises ProgramFailed.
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
