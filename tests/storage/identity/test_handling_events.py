"""An event has its effect once, or waits in the inbox; an outage costs it no attempt."""

from __future__ import annotations

import pytest
from sqlalchemy import make_url, select, text

from services.chassis.db import inbox
from services.chassis.db.tables import Audit
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.transport.event_handler import DatabaseUnavailable, EventHandler
from services.chassis.transport.specs import ListenerSpec
from tests.storage.conftest import clear_settings
from tests.storage.identity.driver import SYSTEM
from tests.unit.chassis.envelopes import envelope
from tests.wire.services.probe.contract.events import NoteWritten


def on_note_written(event: NoteWritten, work: Work) -> None:
    """Leave an audit entry as the effect, and run the statement in `then`."""
    work.record(event.text, chain="effects", facts={})
    work.session.execute(text(event.then or "SELECT 1"))


@pytest.fixture
def handler(database: str) -> EventHandler:
    made = EventHandler()
    made.setup()
    made.add(ListenerSpec(on_note_written, NoteWritten))
    return made


def effects_and_waiting() -> tuple[list[str], int]:
    with begin(SYSTEM) as work:
        effects = work.session.scalars(select(Audit.tag).order_by(Audit.position))
        return list(effects), inbox.count_unhandled(work.session).waiting


def test_a_failed_event_delays_only_its_own_aggregate(handler: EventHandler) -> None:
    for each in (envelope("a", 1, "SELECT 1/0"), envelope("a", 2), envelope("b", 3)):
        handler.take(each, redelivered=False)
    assert handler.take_all([envelope("b", 3), envelope("a", 4), envelope("c", 5)])
    assert effects_and_waiting() == (["b", "c"], 3)


def test_a_lost_connection_does_not_count_as_an_attempt(handler: EventHandler) -> None:
    disconnecting = envelope("a", 1, "SELECT pg_terminate_backend(pg_backend_pid())")
    with pytest.raises(DatabaseUnavailable):
        handler.take(disconnecting, redelivered=False)
    assert effects_and_waiting() == ([], 0)


def test_a_redelivered_event_waits_for_the_database(handler, database, monkeypatch):
    absent = make_url(database).set(database="absent").render_as_string(hide_password=False)
    monkeypatch.setenv("DATABASE_URL", absent)
    clear_settings()
    with pytest.raises(DatabaseUnavailable):
        handler.take(envelope("a", 1), redelivered=True)


def test_an_event_in_progress_is_not_claimed_by_another_worker(handler: EventHandler) -> None:
    event = envelope("a", 1)
    handler.take(event, redelivered=True)
    with begin(SYSTEM) as first:
        assert inbox.lock_unhandled(first.session, event.id)
        with begin(SYSTEM) as second:
            assert inbox.claim_next(second.session, second.now, crashed=True) is None
