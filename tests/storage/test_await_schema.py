"""A service's pod waits for its database, and for a schema at least as new as its code."""

from __future__ import annotations

from sqlalchemy import create_engine, text

from deploy.local.description import Description
from services.chassis.db.await_schema import obstacle
from services.chassis.db.migrate import heads
from tests.support.databases import fresh_database

SET_REVISION = "UPDATE alembic_version SET version_num = '{}' WHERE version_num ~ '^notify'"


def test_a_service_waits_for_an_older_schema_but_not_a_newer_one(
    database_server: Description,
) -> None:
    chassis, own = sorted(heads("notify"))
    with fresh_database(database_server.superuser_url, "notify", "storage_await") as url:
        engine = create_engine(url)

        def after(statement: str) -> str | None:
            with engine.begin() as connection:
                connection.execute(text(statement))
            return obstacle("notify", url)

        assert obstacle("notify", url) is None
        assert after(SET_REVISION.format("notify_9999")) is None
        assert after(SET_REVISION.format("notify_0001")) == f"not yet migrated to {own}"
        assert after("DROP TABLE alembic_version") == f"not yet migrated to {chassis}, {own}"
        engine.dispose()

    assert "does not exist" in str(obstacle("notify", url))
