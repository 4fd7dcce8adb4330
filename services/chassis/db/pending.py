"""Buffer for a transaction's append-only writes, flushed in one statement just before commit.

It collects audit entries, outbox events, the idempotent reply and history rows. Audit chain heads
are therefore locked only briefly, and always in the same order.
"""

from __future__ import annotations

import json
from collections import defaultdict
from dataclasses import dataclass, field
from operator import methodcaller
from typing import Any

from sqlalchemy.orm import DeclarativeBase, Session

from services.chassis import relay
from services.chassis.db import audit
from services.chassis.db.planned import run_planned

APPENDABLE = {"appendable": True}
"""Table `info` for plain rows without column defaults. One that is still unflushed at commit joins
the buffer, instead of costing a statement of its own.
"""
_WRITE_ENTRIES = """entries AS (
    INSERT INTO audit (id, chain, position, at, utility, actor, trace, tag, facts, previous, hash)
    SELECT id, chain, position, at, utility, actor, trace, tag, facts, previous, hash
    FROM jsonb_to_recordset(%(entries)s::jsonb) AS entry (
        id text, chain text, position int, at timestamptz, utility text, actor jsonb, trace text,
        tag text, facts jsonb, previous text, hash text)
), heads AS (
    INSERT INTO audit_head (chain, position, hash)
    SELECT * FROM jsonb_to_recordset(%(heads)s::jsonb) AS head (chain text, position int, hash text)
    ON CONFLICT (chain) DO UPDATE SET position = excluded.position, hash = excluded.hash
)"""
"""The heads exist, but an upsert always uses their index, where a join may scan the table."""
_WRITE_EVENTS = """events AS (
    INSERT INTO outbox (id, type, utility, aggregate, at, actor, trace, traceparent, data)
    SELECT id, type, utility, aggregate, at, actor, trace, traceparent, data
    FROM jsonb_to_recordset(%(events)s::jsonb) AS event (
        n int, id text, type text, utility text, aggregate text, at timestamptz,
        actor jsonb, trace text, traceparent text, data jsonb)
    ORDER BY n
    RETURNING CASE WHEN pg_try_advisory_xact_lock_shared(%(relay_rests)s) THEN true
        ELSE pg_notify('outbox', '') IS NULL END
)"""
_WRITE_ROWS = """new_{table} AS (
    INSERT INTO {table} ({columns})
    SELECT {columns} FROM jsonb_populate_recordset(NULL::{table}, %({table})s::jsonb)
)"""
"""Columns are listed because, during an upgrade, the table may have one unknown to this release."""
_WRITE_REPLY = """reply AS (
    UPDATE idempotency SET reply = %(reply)s::jsonb WHERE scope = %(scope)s
)"""


@dataclass
class Pending:
    """The buffered writes of a unit of work; none reaches the database until `write`."""

    entries: list[audit.Entry] = field(default_factory=list)
    events: list[dict[str, Any]] = field(default_factory=list)
    """Outbox rows, in the order they are to be published."""
    rows: list[DeclarativeBase] = field(default_factory=list)
    """Rows for the service's own tables; each must set all but its identity column."""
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

    def take_unflushed(self, session: Session) -> None:
        """Move the session's new rows of `APPENDABLE` tables to the buffer."""
        for row in session.new:
            if row.__table__.info.get("appendable"):
                session.expunge(row)
                self.rows.append(row)

    def write(self, session: Session) -> None:
        """Write the buffered rows in the current transaction and clear the buffers."""
        # PostgreSQL opens the table and indexes of every part, even of one that writes nothing.
        parts: list[str] = []
        values: dict[str, Any] = {}
        if self.entries:
            chained, heads = audit.chained(session, self.entries)
            parts.append(_WRITE_ENTRIES)
            values |= {"entries": _as_json(chained), "heads": _as_json(heads)}
        if self.events:
            events = _as_json([{**row, "n": n} for n, row in enumerate(self.events)])
            parts.append(_WRITE_EVENTS)
            values |= {"events": events, "relay_rests": relay.SLEEP_LOCK}
        for table, rows in sorted(self._rows_by_table().items()):
            columns = ", ".join(f'"{name}"' for name in rows[0])
            parts.append(_WRITE_ROWS.format(table=table, columns=columns))
            values[table] = _as_json(rows)
        if self.scope:
            parts.append(_WRITE_REPLY)
            values |= {"reply": self.reply, "scope": self.scope}
        if parts:
            run_planned(session, f"WITH {', '.join(parts)} SELECT true", values)
        self.entries, self.events, self.rows, self.scope, self.reply = [], [], [], "", None

    def _rows_by_table(self) -> dict[str, list[dict[str, Any]]]:
        tables: defaultdict[str, list[dict[str, Any]]] = defaultdict(list)
        for row in self.rows:
            names = [each.name for each in row.__table__.columns if each.identity is None]
            tables[row.__tablename__].append({name: getattr(row, name) for name in names})
        return tables


def _as_json(rows: list[dict[str, Any]]) -> str:
    in_iso_format = methodcaller("isoformat")
    return json.dumps(rows, ensure_ascii=False, separators=(",", ":"), default=in_iso_format)
