"""Throwaway test databases, created by the production migrations."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module

from sqlalchemy import MetaData, create_engine, text
from sqlalchemy.engine import make_url

from services.chassis.db.migrate import migrate

EXTENSIONS = ("pg_trgm", "unaccent")
BASES = {
    "identity": "model.base",
    "cases": "model.base",
    "documents": "model.base",
    "notify": "directory.base",
}


def metadata_of(service: str) -> MetaData:
    """All tables of a service; importing its service class loads every feature's models."""
    import_module(f"services.{service}.service")
    return import_module(f"services.{service}.{BASES[service]}").Base.metadata


@contextmanager
def fresh_database(
    superuser_url: str, service: str, name: str, *, durable: bool = True
) -> Iterator[str]:
    """Yield the URL of a new, migrated database and drop it afterwards.

    `durable=False` turns off synchronous commit, for tests that do not kill the server.
    """
    unique = f"{name}_{os.getpid()}"
    server = create_engine(superuser_url, isolation_level="AUTOCOMMIT", pool_pre_ping=True)
    address = make_url(superuser_url).set(database=unique).render_as_string(hide_password=False)
    with server.connect() as connection:
        connection.execute(text(f'DROP DATABASE IF EXISTS "{unique}" WITH (FORCE)'))
        connection.execute(text(f'CREATE DATABASE "{unique}"'))
        if not durable:
            connection.execute(text(f'ALTER DATABASE "{unique}" SET synchronous_commit = off'))
    try:
        inside = create_engine(address, isolation_level="AUTOCOMMIT")
        with inside.connect() as connection:
            for extension in EXTENSIONS:
                connection.execute(text(f"CREATE EXTENSION IF NOT EXISTS {extension}"))
        inside.dispose()
        migrate(service, address)
        yield address
    finally:
        with server.connect() as connection:
            connection.execute(text(f'DROP DATABASE IF EXISTS "{unique}" WITH (FORCE)'))
        server.dispose()
