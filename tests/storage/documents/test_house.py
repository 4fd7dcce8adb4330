"""The canary, parked events, and agreement between models and migrations."""

from __future__ import annotations

from typing import Any

import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from sqlalchemy import TEXT, String, create_engine

from services.chassis.db import inbox, parked_events
from services.chassis.db.transaction import begin
from services.chassis.messages import Envelope, RoleMissing
from services.chassis.objects import ObjectStore
from services.chassis.settings import settings
from services.documents.contract.operations import Canary, ListParked, ReplayParked
from services.documents.model import Base
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    NOBODY,
    SIRI,
    SYSTEM,
    UTILITY,
    audit_log,
    later,
    run_operation,
)


def park(event_id: str) -> None:
    with begin(SYSTEM) as work:
        envelope = Envelope(
            id=event_id,
            type="case_received.v1",
            source="cases",
            utility=UTILITY,
            aggregate="c",
            sequence=1,
            at=work.now,
            actor={},
            trace="",
            data={},
        )
        inbox.store(work.session, envelope, work.now)
        for round in range(settings().inbox_attempts):
            inbox.claim_next(work.session, later(hours=round + 1), crashed=round > 0)
        inbox.note_failure(work.session, event_id, "ValueError", work.now)


def test_canary_responds(store: ObjectStore) -> None:
    assert run_operation(Canary(), NOBODY).service == "documents"


def test_administrator_lists_parked_events_and_replays_one_once(store: ObjectStore) -> None:
    park("e1")
    (parked,) = run_operation(ListParked(), ADMINISTRATOR).items
    assert (parked.event_id, parked.problem) == ("e1", "ValueError")

    park("e2")
    run_operation(ReplayParked(event_id="e1"), ADMINISTRATOR)
    assert [each.event_id for each in run_operation(ListParked(), ADMINISTRATOR).items] == ["e2"]
    assert len(audit_log("event_replayed")) == 1
    with pytest.raises(parked_events.NoSuchParkedEvent):
        run_operation(ReplayParked(event_id="e1"), ADMINISTRATOR)


def test_other_roles_cannot_list_parked_events(store: ObjectStore) -> None:
    park("e1")
    with pytest.raises(RoleMissing):
        run_operation(ListParked(), SIRI)
    with pytest.raises(RoleMissing):
        run_operation(ReplayParked(event_id="e1"), SIRI)


def _other_type(*compared: Any) -> bool | None:
    """Treat PostgreSQL's `text` and unbounded `varchar` as the same type."""
    in_database, in_model = compared[3], compared[4]
    if isinstance(in_database, TEXT) and isinstance(in_model, String):
        return False
    return None


def test_model_and_migration_agree(database: str) -> None:
    engine = create_engine(database)
    with engine.connect() as connection:
        context = MigrationContext.configure(connection, opts={"compare_type": _other_type})
        ours = {table.name for table in Base.metadata.sorted_tables}
        found = [
            difference
            for difference in compare_metadata(context, Base.metadata)
            if not (difference[0] == "remove_table" and difference[1].name not in ours)
            and not (difference[0] == "remove_index" and difference[1].table.name not in ours)
        ]
    engine.dispose()

    assert found == []
