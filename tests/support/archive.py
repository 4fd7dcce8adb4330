"""Switches on the archive hand-over in a running testbed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import Engine, create_engine, text

from deploy.local.description import Description

_SWITCH_ON = """
INSERT INTO archive_settings
    (utility, since, recipient, archive_part, unit, classification_system, class_id, queued)
SELECT 'fjordby', current_date - 1, :recipient, :archive_part, '', '', '',
    coalesce(jsonb_object_agg(year, last), '{}')
FROM journal_counter WHERE utility = 'fjordby'
"""
_TABLES = ("settings", "entry", "reference", "case", "reply")


@contextmanager
def handing_over(
    testbed: Description, recipient: str = "", archive_part: str = ""
) -> Iterator[Engine]:
    """Hand over the entries made during the block; yield the documents service's database.

    A first day set through the portal would also send all that earlier tests have journalled.
    """
    engine = create_engine(testbed.database_urls["documents"], pool_pre_ping=True)
    try:
        _reset(engine)
        with engine.begin() as connection:
            values = {"recipient": recipient, "archive_part": archive_part}
            connection.execute(text(_SWITCH_ON), values)
        yield engine
    finally:
        _reset(engine)
        engine.dispose()


def _reset(engine: Engine) -> None:
    for table in _TABLES:
        with engine.begin() as connection:
            connection.execute(text(f"DELETE FROM archive_{table}"))  # noqa: S608 - fixed names
