"""Search for marker words in databases and in what a route returns."""

from __future__ import annotations

import io
import zipfile
from functools import lru_cache

import pypdfium2
from sqlalchemy import Engine, text

EXPIRING_TABLES = {
    f"{service}.{table}"
    for service in ("cases", "documents", "notify")
    for table in ("outbox", "inbox", "idempotency")
}
"""Processed events and stored replies, which are purged by age and not at a disposal."""


def tables_matching(database: Engine, pattern: str) -> set[str]:
    """Return the tables with a row whose text matches a regular expression."""
    with database.connect() as connection:
        tables = connection.scalars(
            text("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        )
        search = """SELECT '{0}' FROM "{0}" t WHERE t::text ~* :pattern"""
        searches = [search.format(name) for name in tables]
        return set(connection.scalars(text(" UNION ".join(searches)), {"pattern": pattern}))


@lru_cache(maxsize=64)
def text_of(content: bytes) -> str:
    """Return the text of a PDF, of the names and files in a ZIP, or of anything else as UTF-8."""
    if content.startswith(b"%PDF"):
        with pypdfium2.PdfDocument(content) as pdf:
            return " ".join(page.get_textpage().get_text_bounded() for page in pdf).replace(
                "\x02", ""
            )
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as files:
            return " ".join(f"{name} {text_of(files.read(name))}" for name in files.namelist())
    return content.decode(errors="replace")
