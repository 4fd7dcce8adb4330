"""A GeoPackage's tables, counted with SQLite. GDAL trusts a count that the file has stored."""

from __future__ import annotations

import sqlite3
from contextlib import closing, suppress

from services.documents.surveys import gdal_files
from services.documents.surveys.layer_reading import LayerContent, Table, Unusable

SIGNATURE = b"SQLite format 3\0"
_TABLES = """
    SELECT g.table_name, g.column_name, s.definition, s.organization, s.organization_coordsys_id
    FROM gpkg_geometry_columns g JOIN gpkg_contents c ON lower(c.table_name) = lower(g.table_name)
    LEFT JOIN gpkg_spatial_ref_sys s ON s.srs_id = g.srs_id
"""
_UNLIST_DROPPED = """
    DELETE FROM {} WHERE lower(table_name) NOT IN (SELECT lower(name) FROM sqlite_master)
"""
"""A table that is dropped with SQL stays listed."""
_RENAMED = """
    SELECT 1 FROM gpkg_geometry_columns g, sqlite_master m, pragma_table_info(m.name) c
    WHERE lower(g.table_name) NOT IN (SELECT lower(name) FROM sqlite_master)
    AND m.type = 'table' AND m.sql NOT LIKE 'CREATE VIRTUAL%' AND c.name = g.column_name
    AND lower(m.name) NOT IN (SELECT lower(table_name) FROM gpkg_contents)
"""
"""So does one that is renamed, whose features would be lost."""


def read(content: bytes, reading: LayerContent) -> None:
    """Add the features of every table. Raises Unusable."""
    try:
        with closing(sqlite3.connect(":memory:", isolation_level=None)) as database:
            # QGIS leaves WAL mode on, which needs files beside this one.
            database.deserialize(b"".join((content[:18], b"\1\1", memoryview(content)[20:])))
            _check(database, len(content))
            if database.execute(_RENAMED).fetchone():
                raise Unusable("unreadable")
            for listing in ("gpkg_geometry_columns", "gpkg_contents"):
                database.execute(_UNLIST_DROPPED.format(listing))
            tables = [_table(database, each) for each in database.execute(_TABLES).fetchall()]
            # pyogrio refuses a column of mixed geometry types whose heights are mandatory.
            database.execute("UPDATE gpkg_geometry_columns SET z = 2, m = 2")
            with suppress(sqlite3.OperationalError):  # only GDAL's own files have this table
                database.execute("UPDATE gpkg_ogr_contents SET feature_count = NULL")
            content = database.serialize()
    except sqlite3.Error:
        raise Unusable("unreadable") from None
    for table in tables:
        gdal_files.read(content, table, reading)


def _check(database: sqlite3.Connection, size: int) -> None:
    database.executescript("PRAGMA temp_store = MEMORY; PRAGMA ignore_check_constraints = ON")
    verdict, pages, page_size = (
        database.execute(f"PRAGMA {name}").fetchone()[0]
        for name in ("quick_check(1)", "page_count", "page_size")
    )
    if verdict != "ok" or size < pages * page_size:
        raise Unusable("unreadable")


def _table(database: sqlite3.Connection, row: tuple[object, ...]) -> Table:
    name, column, definition, body, code = row
    table, geometry = ('"' + str(each).replace('"', '""') + '"' for each in (name, column))
    counting = f"SELECT count(*), count({table}.{geometry}) FROM {table}"  # noqa: S608 - quoted
    objects, geometries = database.execute(counting).fetchone()
    is_defined = "[" in str(definition) and '["undefined' not in str(definition).lower()[:30]
    by_code = f"EPSG:{code}" if str(body).upper() == "EPSG" else ""
    return Table(str(name), objects, geometries, str(definition) if is_defined else by_code)
