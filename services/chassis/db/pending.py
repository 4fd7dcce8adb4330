"""Buffer for a transaction's append-only writes, flushed in one statement just before commit.

It collects audit entries, outbox events, the idempotent reply and history rows. Audit chain heads
are therefore locked only briefly, and always in the same order.
"""

from __future__ import annotations

import json
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from typing import Any

from sqlalchemy.orm import DeclarativeBase, Session

from services.chassis import relay
from services.chassis.db import audit
from services.chassis.db.planned import PLANNED

_WRITE = """
WITH entries AS (
    INSERT INTO audit (id, chain, position, at, utility, actor, trace, tag, facts, previous, hash)
    SELECT id, chain, position, at, utility, actor, trace, tag, facts, previous, hash
    FROM jsonb_to_recordset(%(entries)s::jsonb) AS entry (
        id text, chain text, position int, at timestamptz, utility text, actor jsonb, trace text,
        tag text, facts jsonb, previous text, hash text)
), heads AS (
    UPDATE audit_head SET position = head.position, hash = head.hash
    FROM jsonb_to_recordset(%(heads)s::jsonb) AS head (chain text, position int, hash text)
    WHERE audit_head.chain = head.chain
), events AS (
    INSERT INTO outbox (id, type, utility, aggregate, at, actor, trace, data)
    SELECT id, type, utility, aggregate, at, actor, trace, data
    FROM jsonb_to_recordset(%(events)s::jsonb) AS event (
        n int, id text, type text, utility text, aggregate text, at timestamptz,
        actor jsonb, trace text, data jsonb)
    ORDER BY n
    RETURNING CASE WHEN pg_try_advisory_xact_lock_shared(%(relay_rests)s) THEN true
        ELSE pg_notify('outbox', '') IS NULL END
)"""
_WRITE_ROWS = """, new_{table} AS (
    INSERT INTO {table} ({columns})
    SELECT {columns} FROM jsonb_populate_recordset(NULL::{table}, %({table})s::jsonb)
)"""
"""Columns are listed because, during an upgrade, the table may have one unknown to this release."""
_WRITE_REPLY = """
UPDATE idempotency SET reply = %(reply)s::jsonb WHERE scope = %(scope)s
"""


@dataclass
class Pending:
    """The buffered writes of a unit of work; none reaches the database until `write`."""

    entries: list[audit.Entry] = field(default_factory=list)
    events: list[dict[str, Any]] = field(default_factory=list)
    """Outbox rows, in the order they are to be published."""
    rows: list[DeclarativeBase] = field(default_factory=list)
    """Rows for the service's own tables; each must set all its columns."""
    scope: str = ""
    """The idempotency scope that `reply` belongs to; empty if no reply is to be stored."""
    reply: str | None = None

    @property
    def length(self) -> tuple[int, int, int]:
        """The sizes of the buffers, for use as a savepoint with `shorten`."""
        return len(self.entries), len(self.events), len(self.rows)

    def shorten(self, length: tuple[int, int, int]) -> None:
        """Discard everything buffered since `length` was read."""
        del self.entries[length[0] :], self.events[length[1] :], self.rows[length[2] :]

    def write(self, session: Session) -> None:
        """Write the buffered rows in the current transaction and clear the buffers."""
        if not (self.entries or self.events or self.rows or self.scope):
            return
        chained, heads = audit.chained(session, self.entries)
        tables = self._rows_by_table()
        session.connection().exec_driver_sql(
            _write(tuple((table, *added[0]) for table, added in tables.items())),
            {
                **{table: _as_json(added) for table, added in tables.items()},
                "entries": _as_json(chained),
                "heads": _as_json(heads),
                "events": _as_json([{**row, "n": n} for n, row in enumerate(self.events)]),
                "relay_rests": relay.SLEEP_LOCK,
                "reply": self.reply,
                "scope": self.scope,
            },
            execution_options=PLANNED,
        )
        self.entries, self.events, self.rows, self.scope, self.reply = [], [], [], "", None

    def _rows_by_table(self) -> dict[str, list[dict[str, Any]]]:
        tables: defaultdict[str, list[dict[str, Any]]] = defaultdict(list)
        for row in self.rows:
            names = row.__table__.columns.keys()
            tables[row.__tablename__].append({name: getattr(row, name) for name in names})
        return tables


@cache
def _write(tables: tuple[tuple[str, ...], ...]) -> str:
    """Build the write statement for the given (table, *columns) tuples."""
    rows = (
        _WRITE_ROWS.format(table=table, columns=", ".join(f'"{name}"' for name in names))
        for table, *names in tables
    )
    return _WRITE + "".join(rows) + _WRITE_REPLY


def _as_json(rows: list[dict[str, Any]]) -> str:
    return json.dumps(rows, ensure_ascii=False, separators=(",", ":"), default=datetime.isoformat)
