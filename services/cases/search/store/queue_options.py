"""Queries for a user's queue columns and the choices of the zone filter."""

from __future__ import annotations

from sqlalchemy.dialects.postgresql import insert

from services.cases.contract.types.queue import DEFAULT_COLUMNS, QueueColumn
from services.cases.model import QueueLayout
from services.cases.store.access import parameters
from services.chassis.db.planned import run_planned
from services.chassis.db.work import Work

_COLUMNS = "SELECT columns FROM queue_layout WHERE utility = %(utility)s AND person_id = %(me)s"
_ZONE_NAMES = "SELECT code, name FROM zone WHERE utility = %(utility)s ORDER BY name"


def get_columns(work: Work) -> list[QueueColumn]:
    """Return the actor's columns, or the default ones if the actor has chosen none."""
    chosen = run_planned(work.session, _COLUMNS, parameters(work.actor))
    return [*(chosen[0][0] if chosen else DEFAULT_COLUMNS)]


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
    return dict(run_planned(work.session, _ZONE_NAMES, parameters(work.actor)))
