"""The stored handling rounds, as recorded live, by the migration, and by a replay."""

from __future__ import annotations

from importlib import import_module
from pathlib import Path
from typing import Any

from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import delete, select

from services.cases.model import Case, HandlingRound
from services.cases.reports.store import repair
from services.chassis.db.transaction import begin
from tests.storage.cases.people import SYSTEM

MIGRATIONS = Path(__file__).parents[4] / "services/cases/migrations"


def stored() -> list[dict[str, Any]]:
    """Return every round."""
    ordered = select(HandlingRound.__table__).order_by(
        HandlingRound.case_id, HandlingRound.sequence
    )
    with begin(SYSTEM) as work:
        return [dict(row) for row in work.session.execute(ordered).mappings()]


def clear() -> None:
    """Delete every round, which leaves the data as an earlier release stored it."""
    with begin(SYSTEM) as work:
        work.session.execute(delete(HandlingRound))


def migrated() -> list[dict[str, Any]]:
    """Replace the rounds with those that the migration derives, and return them."""
    clear()
    [file] = MIGRATIONS.glob("*_handling_rounds.py")
    with (
        begin(SYSTEM) as work,
        Operations.context(MigrationContext.configure(work.session.connection())),
    ):
        import_module(f"services.cases.migrations.{file.stem}").backfill()
    return stored()


def replayed() -> list[dict[str, Any]]:
    """Replace the rounds with those from a replay of each history, and return them."""
    clear()
    with begin(SYSTEM) as work:
        for case in work.session.scalars(select(Case)).all():
            repair.rebuild(work.session, case)
    return stored()
