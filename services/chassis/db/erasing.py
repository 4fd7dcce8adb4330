"""Deletion of a service's data for a practice utility (one user's training environment)."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import MetaData, delete, or_
from sqlalchemy.orm import Session

from services.chassis.messages import is_practice


def erase_practice(
    session: Session,
    tables: MetaData,
    utility: str,
    *,
    spared: Collection[str] = (),
    **named: Sequence[str],
) -> None:
    """Delete the rows of a practice utility from all tables except those in `spared`.

    A row matches by its `utility` column, or by a column and ids given in `named`. Referencing rows
    are deleted first. Raises ValueError if the utility is not a practice.
    """
    if not is_practice(utility):
        raise ValueError("only a practice utility can be erased")
    session.flush()
    session.expunge_all()
    gone = {"utility": [utility], **named}
    for table in reversed(tables.sorted_tables):
        found = [table.c[name].in_(ids) for name, ids in gone.items() if name in table.c]
        if found and table.name not in spared:
            session.execute(delete(table).where(or_(*found)))
