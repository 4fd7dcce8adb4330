"""Reads the lines of the exported files from the databases."""

from collections.abc import Iterator, Mapping
from typing import Any

from deploy.export.files import FILES, File
from deploy.export.left_out import LEFT_OUT
from deploy.postgres.server import Connection, rows

Row = dict[str, Any]
Columns = Mapping[str, list[str]]
"""The column names of each table."""

_COLUMNS = """
SELECT table_name, array_agg(column_name::text ORDER BY ordinal_position)
FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
WHERE table_schema = 'public' AND table_type = 'BASE TABLE' GROUP BY table_name
"""
_BATCH = 200
"""Rows in memory at once."""


def columns_of(connection: Connection) -> Columns:
    """Return the columns that the database has now."""
    return dict(rows(connection, _COLUMNS))


def unknown_tables(database: str, columns: Columns) -> list[str]:
    """Return the tables that are neither exported nor left out."""
    exported = {table for file in FILES[database] for table in file.tables.split()}
    return sorted(columns.keys() - exported - LEFT_OUT[database].keys())


def fields_of(database: str, file: File, columns: Columns) -> dict[str, str]:
    """Return the name of the field for each column that the file has."""
    whole = (
        column
        for table in file.tables.split()
        for column in columns[table]
        if column != "utility" and f"{table}.{column}" not in LEFT_OUT[database]
    )
    return {column: file.names.get(column, column) for column in file.only.split() or whole}


def read(seen: Mapping[str, Connection], name: str, utility: str) -> Iterator[Row]:
    """Yield the utility's lines of one file. `seen` has a connection to each database."""
    for database, connection in seen.items():
        for file in (each for each in FILES[database] if each.name == name):
            fields = fields_of(database, file, columns_of(connection))
            selected = [*(f'"{old}" AS "{new}"' for old, new in fields.items()), *file.added]
            if name == "audit":
                selected.insert(0, f"'{database}' AS service")
            source = file.source or f'"{file.tables}"'
            query = f"""SELECT row_to_json(exported.*) FROM (
                SELECT {", ".join(selected)} FROM {source} WHERE {file.rows} ORDER BY {file.order}
            ) AS exported"""
            with connection.cursor(name="export") as cursor:  # a named cursor fetches in batches
                cursor.itersize = _BATCH
                cursor.execute(query, {"utility": utility})
                yield from (row for (row,) in cursor)
