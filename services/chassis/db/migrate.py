"""`python -m services.chassis.db.migrate cases`: migrate one service's database.

Runs as the owner role. The chassis and the service have separate Alembic branches, so each is
numbered independently. Alembic is imported only if there is a migration to apply, since most starts
find the database up to date.
"""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING

import psycopg2

from services.chassis.settings import settings

if TYPE_CHECKING:
    from alembic.config import Config

HERE = Path(__file__).parent
CONNECT_SECONDS = 30


def folders(service: str) -> tuple[Path, Path]:
    """Return the migration folders of the chassis and of the service."""
    return HERE / "migrations", HERE.parents[1] / service / "migrations"


def configuration(service: str, url: str) -> Config:
    """Return the Alembic configuration for one service's database."""
    from alembic.config import Config  # lazy import: Alembic is rarely needed

    config = Config()
    config.set_main_option("script_location", str(HERE / "alembic"))
    config.set_main_option("path_separator", "os")
    config.set_main_option("version_locations", ":".join(map(str, folders(service))))
    config.attributes["service"] = service
    config.attributes["url"] = url
    return config


def heads(service: str) -> set[str]:
    """Return the latest revision of both branches, such as `cases_0012`.

    This relies on file names that start with the revision and on linear branches, which
    tests/architecture/test_migrations.py checks.
    """
    steps = [sorted(step.stem for step in folder.glob("*_*.py")) for folder in folders(service)]
    return {"_".join(branch[-1].split("_")[:2]) for branch in steps if branch}


def applied(url: str) -> set[str]:
    """Return the database's revision of each branch. Raises psycopg2.Error."""
    dsn = url.replace("postgresql+psycopg2", "postgresql")
    connection = psycopg2.connect(dsn, connect_timeout=CONNECT_SECONDS)
    try:
        cursor = connection.cursor()
        cursor.execute("SELECT version_num FROM alembic_version")
        return {revision for (revision,) in cursor.fetchall()}
    except psycopg2.errors.UndefinedTable:
        return set()
    finally:
        connection.close()


def is_current(service: str, url: str) -> bool:
    """Return whether the database is at the latest migration of both branches."""
    return applied(url) == heads(service)


def migrate(service: str, url: str) -> None:
    """Apply all pending migrations; do nothing if the database is up to date."""
    if is_current(service, url):
        return
    from alembic import command  # lazy import: Alembic is rarely needed

    command.upgrade(configuration(service, url), "heads")


if __name__ == "__main__":
    migrate(sys.argv[1], settings().database_url)
