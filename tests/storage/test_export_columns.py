"""Every column of the four databases is exported or left out, and only for one utility."""

import json
import re
from contextlib import ExitStack

import pytest

from deploy.export.files import FILES
from deploy.export.left_out import LEFT_OUT
from deploy.export.tables import columns_of, fields_of, read, unknown_tables
from deploy.postgres.roles import DATABASES
from deploy.postgres.server import rows
from tests.support.exports import documented_fields, located

KEYS = re.compile(r"(.*_)?id|reference|phone|mobile|code|type")
"""Columns on which tables are joined."""
LOOKS_SECRET = re.compile("secret|hash|password|token|sealed|credential|challenge|connection|^url")
VALUES = {
    "boolean": "true",
    "jsonb": "'{}'",
    "ARRAY": "'{}'",
    "bytea": "''",
    "tsvector": "''",
    "box": "'(0,0),(1,1)'",
    "date": "current_date",
    "time without time zone": "localtime",
    "timestamp with time zone": "now()",
}
EMPTY = {"person.erased_at", "document.removed_at", "document.redacts"}
COLUMNS = """
SELECT table_name, column_name, data_type FROM information_schema.columns
WHERE table_schema = 'public' AND is_generated = 'NEVER' AND table_name <> 'alembic_version'
"""
CHECKS = """
SELECT conrelid::regclass::text, conname FROM pg_constraint
WHERE contype = 'c' AND connamespace = 'public'::regnamespace AND conrelid <> 0
"""


@pytest.fixture
def seen(databases):
    """A connection to each database, whose changes are rolled back."""
    with ExitStack() as stack:
        found = {name: located(databases, name) for name in DATABASES}
        yield {x: stack.enter_context(server.connected(db)) for x, (server, db) in found.items()}


def unclassified(database, columns):
    """Return the columns that the manual does not list, and that have no reason to be left out."""
    documented, left_out = documented_fields(), LEFT_OUT[database]
    listed = {
        f"{table}.{column}"
        for file in FILES[database]
        for column, field in fields_of(database, file, columns).items()
        for table in file.tables.split()
        if field in documented.get(file.name, ())
    }
    return sorted(
        name
        for table in columns.keys() - left_out.keys()
        for column in columns[table]
        if column != "utility" and (name := f"{table}.{column}") not in listed | left_out.keys()
    )


@pytest.mark.parametrize("database", DATABASES)
def test_each_column_is_exported_and_in_the_manual_or_left_out_with_a_reason(seen, database):
    columns = columns_of(seen[database])
    assert unclassified(database, columns) == [], "see deploy/export/ and docs/export-files.md"
    assert unknown_tables(database, columns) == []


@pytest.mark.parametrize("database", DATABASES)
def test_what_is_left_out_exists_and_has_no_file(seen, database):
    columns = columns_of(seen[database])
    exported = {table for file in FILES[database] for table in file.tables.split()}
    known = (columns.keys() - exported) | {f"{x}.{y}" for x in exported for y in columns[x]}
    assert LEFT_OUT[database].keys() - known == set()


def test_a_new_table_or_column_must_be_classified(seen):
    seen["cases"].cursor().execute("CREATE TABLE well (depth int); ALTER TABLE zone ADD hue text")
    columns = columns_of(seen["cases"])
    assert unclassified("cases", columns) == ["well.depth", "zone.hue"]
    assert unknown_tables("cases", columns) == ["well"]


def test_no_exported_field_is_named_like_a_credential():
    fields = {f"{x}.{y}" for x, all_ in documented_fields().items() for y in all_}
    assert {x for x in fields if LOOKS_SECRET.search(x.partition(".")[2])} == {"audit.hash"}


def plant(connection, owner, number, given):
    """Add a row to every table. Each text names its owner, and the rows refer to each other."""
    cursor, tables = connection.cursor(), {}
    cursor.execute("SET LOCAL session_replication_role = replica")
    for table, constraint in rows(connection, CHECKS):
        cursor.execute(f'ALTER TABLE {table} DROP CONSTRAINT "{constraint}"')
    for table, column, kind in rows(connection, COLUMNS):
        name = f"{table}.{column}"
        text = (
            f"'{owner}'" if column == "utility" or KEYS.fullmatch(column) else f"'{owner} {name}'"
        )
        value = text if kind in ("text", "character varying") else VALUES.get(kind, str(number))
        value = "NULL" if name in EMPTY else "'accepted'" if name == "document.state" else value
        tables.setdefault(table, {})[f'"{column}"'] = given.get(name, value)
    for table, row in tables.items():
        cursor.execute(
            f'INSERT INTO "{table}" ({", ".join(row)}) OVERRIDING SYSTEM VALUE '  # noqa: S608 - own schema
            f"VALUES ({', '.join(row.values())})"
        )


def lines_of(seen, utility):
    names = {file.name for files in FILES.values() for file in files}
    return {name: list(read(seen, name, utility)) for name in names}


def test_every_file_has_the_utilitys_rows_and_no_other(seen):
    for connection in seen.values():
        plant(connection, "nordvik", 90_001, {})
        plant(connection, "sorvik", 90_002, {})
    shared = """INSERT INTO staff (person_id, utility, roles)
        VALUES ('nordvik', 'sorvik', '["sorvik"]')"""
    seen["identity"].cursor().execute(shared)

    exported = lines_of(seen, "nordvik")

    counts = {name: len(lines) for name, lines in exported.items()}
    assert counts == dict.fromkeys(exported, 1) | {"users": 2, "audit": 4}
    assert [
        x for x, lines in exported.items() if re.search("sorvik|90002", json.dumps(lines))
    ] == []


def test_a_draft_is_in_no_file_about_cases(seen):
    draft = {"case.number": "NULL", "case_access.number": "NULL", "document.sent_at": "NULL"}
    for connection in seen.values():
        plant(connection, "nordvik", 90_001, draft)

    exported = lines_of(seen, "nordvik")

    of_cases = {file.name for file in FILES["cases"]} | {"documents"}
    naming = {name for name in of_cases if any("case_id" in line for line in exported[name])}
    the_utilitys_own = {"fees", "freeze_exemptions", "meter_billing", "meter_jobs", "staged_cases"}
    assert naming == the_utilitys_own | {"orders"}  # an urgent order can precede its application
