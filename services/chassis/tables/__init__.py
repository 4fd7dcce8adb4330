"""Read import files: CSV in the usual encodings, and workbooks."""

from services.chassis.tables.columns import Columns, match_columns
from services.chassis.tables.contents import is_active, sample_rows
from services.chassis.tables.errors import NoTable
from services.chassis.tables.headers import folded, name_of, word_of
from services.chassis.tables.table import Table, read_rows

__all__ = [
    "Columns",
    "NoTable",
    "Table",
    "folded",
    "is_active",
    "match_columns",
    "name_of",
    "read_rows",
    "sample_rows",
    "word_of",
]
