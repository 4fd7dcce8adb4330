"""Queries for a user's queue columns and the choices of the zone filter."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert

from services.cases.contract.types.queue import DEFAULT_COLUMNS, QueueColumn
from services.cases.model import QueueLayout, Zone
from services.chassis.db.work import Work


def get_columns(work: Work) -> list[QueueColumn]:
    """Return the actor's columns, or the default ones if the actor has chosen none."""
    layout = work.session.get(QueueLayout, (work.actor.utility, work.actor.user_id))
    return [*(layout.columns if layout else DEFAULT_COLUMNS)]


def set_columns(work: Work, columns: list[QueueColumn]) -> None:
    """Replace the actor's columns."""
    chosen = {"columns": columns, "updated_at": work.now}
    work.session.execute(
        insert(QueueLayout)
        .values(utility=work.actor.utility, person_id=work.actor.user_id, **chosen)
        .on_conflict_do_update(index_elements=["utility", "person_id"], set_=chosen)
    )


def list_zone_names(work: Work) -> dict[str, str]:
    """Return the names of the utility's zones by code, in alphabetical order."""
    zones = select(Zone.code, Zone.name).filter_by(utility=work.actor.utility).order_by(Zone.name)
    return {row.code: row.name for row in work.session.execute(zones)}
