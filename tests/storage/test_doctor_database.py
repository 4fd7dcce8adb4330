"""The doctor's database check, against a real PostgreSQL."""

from __future__ import annotations

from contextlib import contextmanager

import pytest
from sqlalchemy import create_engine, text
from sqlalchemy.engine import make_url

from deploy.local.ports import assign
from tests.support.databases import fresh_database
from tests.unit.doctor.support import doctor

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def owner(database_server):
    with fresh_database(database_server.superuser_url, "documents", "doctor") as url:
        engine = create_engine(url, isolation_level="AUTOCOMMIT")
        with engine.connect() as connection:
            connection.execute(text("DROP ROLE IF EXISTS doctor"))
            connection.execute(text("CREATE ROLE doctor LOGIN PASSWORD 'right'"))
            connection.execute(text("GRANT ALL ON ALL TABLES IN SCHEMA public TO doctor"))
            yield connection
        engine.dispose()


@contextmanager
def planted(owner, mistake, correction):
    owner.execute(text(mistake))
    try:
        yield
    finally:
        owner.execute(text(correction))


def check(owner, **changes):
    url = make_url(owner.engine.url).set(**{"username": "doctor", "password": "right", **changes})
    given = {"SERVICE": "documents", "DATABASE_URL": url.render_as_string(hide_password=False)}
    return doctor("database", given)


def test_a_migrated_database_passes(owner):
    assert check(owner) == ("ok", "")


def test_a_wrong_password_is_named_but_not_printed(owner):
    state, advice = check(owner, password="hunter2")
    assert state == "failed"
    assert "password authentication failed" in advice
    assert "DATABASE_URL" in advice
    assert "hunter2" not in advice


def test_a_wrong_port_is_named(owner):
    port = assign(["unused"], {}, ())["unused"]
    assert f"does not answer at 127.0.0.1:{port}" in check(owner, port=port)[1]


def test_the_superuser_gets_a_warning(owner):
    url = owner.engine.url
    state, advice = check(owner, username=url.username, password=url.password)
    assert (state, "can alter the schema" in advice) == ("warning", True)


@pytest.mark.parametrize(
    ("mistake", "correction", "advice"),
    [
        (
            "REVOKE INSERT ON document FROM doctor",
            "GRANT INSERT ON document TO doctor",
            "cannot read or write document.",
        ),
        (
            "INSERT INTO alembic_version VALUES ('other_0001')",
            "DELETE FROM alembic_version WHERE version_num = 'other_0001'",
            "Run migrate-documents.",
        ),
        (
            "ALTER ROLE doctor SET synchronous_commit = off",
            "ALTER ROLE doctor RESET ALL",
            "synchronous_commit off",
        ),
        (
            "ALTER ROLE doctor SET default_transaction_read_only = on",
            "ALTER ROLE doctor RESET ALL",
            "is read-only",
        ),
    ],
)
def test_a_mistake_on_the_server_is_named(owner, mistake, correction, advice):
    with planted(owner, mistake, correction):
        state, given = check(owner)
    assert state == "failed"
    assert advice in given
