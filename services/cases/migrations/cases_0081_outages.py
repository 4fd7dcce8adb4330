"""Store which shut-offs a turn-on ends, and whether a shut-off's water is off."""

import json
from datetime import datetime
from itertools import groupby
from typing import Any

from alembic import op
from sqlalchemy import text

revision = "cases_0081"
down_revision = "cases_0080"
branch_labels = None
depends_on = None

_COMING = ("sent", "accepted", "planned", "told", "started")
_ORDERS = """
    SELECT id, case_id, kind, status, created_at,
        CAST(log -> -1 ->> 'at' AS timestamptz) AS changed_at,
        CAST(log -> -1 ->> 'at' AS timestamptz) > now() - interval '30 days' AS is_recent,
        CAST(timezone('Europe/Oslo', coalesce(starts_at, created_at)) AS date) AS day
    FROM work_order WHERE kind IN ('shut_off', 'turn_on') ORDER BY case_id, created_at, number
"""


def upgrade() -> None:
    """Pair the orders as earlier releases inferred it. Their lists ended after 30 days."""
    op.execute("""
        ALTER TABLE work_order ADD COLUMN outage_ids jsonb NOT NULL DEFAULT '[]',
            ADD COLUMN water text;
        CREATE INDEX ix_work_order_water ON work_order (utility) WHERE water IS NOT NULL;
        CREATE TABLE known_outage (
            utility text NOT NULL, incident text NOT NULL, outage_id text NOT NULL,
            fact text NOT NULL, at timestamptz NOT NULL,
            CONSTRAINT pk_known_outage PRIMARY KEY (utility, incident, outage_id))
    """)
    connection = op.get_bind()
    by_case = groupby(connection.execute(text(_ORDERS)).all(), key=lambda row: row.case_id)
    if changes := [change for _, rows in by_case for change in _paired(list(rows))]:
        update = "UPDATE work_order SET outage_ids = CAST(:ids AS jsonb), water = :water"
        connection.execute(text(f"{update} WHERE id = :id"), changes)


def _paired(orders: list[Any]) -> list[dict[str, Any]]:
    shut_offs = [each for each in orders if each.kind == "shut_off"]
    turn_ons = [each for each in orders if each.kind == "turn_on"]
    ids: dict[str, list[str]] = {each.id: [] for each in orders}
    water: dict[str, str] = {}
    for off in shut_offs:
        ids[off.id].append(off.id)
        ending = _ending(off, turn_ons)
        own = ending or [x for x in turn_ons if x.status != "done" and _is_for(x, off, shut_offs)]
        for each in own:
            ids[each.id].append(off.id)
        if off.status == "done" and off.is_recent and not ending:
            water[off.id] = "off" if any(x.status in _COMING for x in own) else "left_off"
    return [{"id": key, "ids": json.dumps(ids[key]), "water": water.get(key)} for key in ids]


def _ending(off: Any, turn_ons: list[Any]) -> list[Any]:
    """Return the first turn-on that was done after the shut-off was."""
    since: datetime | None = off.changed_at if off.status == "done" else None
    done = (x for x in turn_ons if since and x.status == "done" and x.changed_at >= since)
    return sorted(done, key=lambda each: each.changed_at)[:1]


def _is_for(turn_on: Any, off: Any, shut_offs: list[Any]) -> bool:
    days = [each.day for each in shut_offs if each.created_at == turn_on.created_at]
    return not days or off.day in days
