"""Read import files: CSV in the usual encodings, and workbooks."""

from services.chassis.tables.columns import Columns, folded, match_columns, word_of
from services.chassis.tables.errors import NoTable
from services.chassis.tables.table import Table, read_rows

__all__ = ["Columns", "NoTable", "Table", "folded", "match_columns", "read_rows", "word_of"]
