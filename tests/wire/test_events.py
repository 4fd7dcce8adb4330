"""Events are committed with their change, deduplicated, retried, parked and replayed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pika
import pytest
from sqlalchemy.orm import Session

from services.chassis.clock import now
from services.chassis.db.tidying import tidy
from services.chassis.messages.housekeeping import ParkedEvent
from services.chassis.transport import topology
from tests.support.waiting import until
from tests.wire.conftest import Probe
from tests.wire.services.probe.contract.events import BellRung, NoteWritten
from tests.wire.services.probe.contract.operations import (
    CountEffects,
    CountNotes,
    ListParked,
    ReplayParked,
    WriteNote,
)

QUICK_RETRIES = {"INBOX_ATTEMPTS": "3", "INBOX_FIRST_DELAY": "0.05"}


@contextmanager
def restarted(probe: Probe, name: str, **extra: str) -> Iterator[None]:
    """Run the process with extra settings for the duration of the block."""
    probe.kill(name)
    probe.start(name, **extra)
    try:
        yield
    finally:
        probe.kill(name)
        probe.start(name)


def effects(probe: Probe, text: str) -> int:
    """Return how many times the note's event took effect."""
    return probe.call(CountEffects(text=text)).count


def parked_about(probe: Probe, text: str) -> list[ParkedEvent]:
    """Return the parked events for the note."""
    return [event for event in probe.call(ListParked()).items if event.aggregate == text]


def test_failing_event_is_parked_without_blocking_others(probe: Probe, tmp_path: Path) -> None:
    flag = tmp_path / "poisonous"
    flag.touch()
    with restarted(probe, "service", **QUICK_RETRIES):
        probe.call(WriteNote(text="poisoned", then=f"poison:{flag}"))
        probe.call(WriteNote(text="neighbour"))
        until(lambda: effects(probe, "neighbour") == 1, what="the neighbour's effect")
        [parked] = until(lambda: parked_about(probe, "poisoned"), what="parking")
    assert parked.attempts == 3
    assert parked.problem == "ValueError"

    flag.unlink()
    probe.call(ReplayParked(event_id=parked.event_id))
    until(lambda: effects(probe, "poisoned") == 1, what="the replayed effect")
    assert parked_about(probe, "poisoned") == []


def test_priority_event_is_not_delayed_by_a_burst(probe: Probe, tmp_path: Path) -> None:
    busy = tmp_path / "busy"
    busy.touch()
    for number in range(40):  # more than the prefetch limit
        probe.call(WriteNote(text=f"busy {number}", then=f"wait:{busy}"))
    probe.publish(BellRung(text="rung"))
    until(lambda: effects(probe, "rung") == 1, what="the bell's effect")
    assert sum(effects(probe, f"busy {number}") for number in range(40)) == 0
    busy.unlink()
    until(lambda: effects(probe, "busy 39") == 1, what="the effects of the burst")


def test_waiting_events_share_transactions_and_one_that_fails_loses_no_other(probe: Probe) -> None:
    notes = [NoteWritten(text=f"batched {number}") for number in range(60)]
    probe.kill("service")
    probe.publish(*notes[:5], NoteWritten(text="batched poison", then="poison"), *notes[5:])
    probe.start("service", **QUICK_RETRIES)
    until(lambda: parked_about(probe, "batched poison"), what="parking")
    written = "SELECT xmin::text FROM effect WHERE effect::text LIKE '%batched%'"
    until(lambda: len(probe.sql(written)) >= len(notes), what="the effects")

    assert [effects(probe, each.text) for each in notes] == [1] * len(notes)
    assert len(set(probe.sql(written))) < len(notes) / 2


def test_a_dead_lettered_event_is_counted_and_can_be_replayed(probe: Probe) -> None:
    probe.kill("service")
    probe.publish(NoteWritten(text="set aside"))
    with pika.BlockingConnection(pika.URLParameters(probe.testbed.amqp_admin)) as connection:
        channel = connection.channel()

        def is_dead() -> bool:
            with connection.channel() as attempt:
                attempt.basic_get(topology.inbox_queue("probe"))
            return channel.queue_declare("probe.dead", passive=True).method.message_count > 0

        until(is_dead, what="the delivery limit")
    probe.start("service")
    until(lambda: "dead_letters 1.0" in probe.metrics(), what="the count")

    assert "moved to the inbox: 1." in probe.replay()
    assert "moved to the inbox: 0." in probe.replay()
    until(lambda: effects(probe, "set aside") == 1, what="the effect")


def test_a_parked_event_is_replayed_once(probe: Probe) -> None:
    with restarted(probe, "service", **QUICK_RETRIES):
        probe.call(WriteNote(text="stays poisoned", then="poison"))
        [parked] = until(lambda: parked_about(probe, "stays poisoned"), what="parking")
        probe.call(ReplayParked(event_id=parked.event_id))
        with pytest.raises(Exception, match="NoSuchParkedEvent"):
            probe.call(ReplayParked(event_id=parked.event_id))
        until(lambda: parked_about(probe, "stays poisoned"), what="parking again")
    assert effects(probe, "stays poisoned") == 0


@pytest.mark.timeout(300)
def test_event_that_crashes_the_process_is_parked(
    probe: Probe,
) -> None:
    probe.kill("service")
    probe.start("service", **QUICK_RETRIES)
    probe.kill("relay")  # so that all events arrive at once
    probe.call(WriteNote(text="deadly", then="kill"))
    for number in range(5):
        probe.call(WriteNote(text=f"innocent {number}"))
    probe.start("relay")

    def spent() -> bool:
        """Restart the service if it died; return whether the event is parked."""
        if probe.has_died("service"):
            probe.kill("service")
            probe.launch("service", **QUICK_RETRIES)
        return bool(
            probe.sql("SELECT 1 FROM inbox WHERE aggregate='deadly' AND parked_at > '-infinity'")
        )

    until(spent, within=150, what="parking")
    until(
        lambda: all(effects(probe, f"innocent {number}") == 1 for number in range(5)),
        what="the neighbours' effects",
    )
    [parked] = parked_about(probe, "deadly")
    assert (parked.attempts, parked.problem) == (3, "the process died while trying")
    probe.kill("service")
    probe.start("service")


def test_relay_crash_after_publishing_causes_no_duplicate_effect(
    probe: Probe, tmp_path: Path
) -> None:
    flag = tmp_path / "die"
    probe.kill("relay")
    probe.start("relay", FAULT_POINT=f"between-publish-and-mark:{flag}")
    flag.touch()
    probe.call(WriteNote(text="published twice"))
    until(lambda: probe.has_died("relay"), what="the relay's death")
    waiting = "SELECT 1 FROM outbox WHERE aggregate = 'published twice' AND published_at IS NULL"
    assert probe.sql(waiting)
    until(lambda: effects(probe, "published twice") == 1, what="the effect")
    probe.kill("relay")
    probe.start("relay")
    until(lambda: not probe.sql(waiting), what="publishing again")
    probe.call(WriteNote(text="after it"))
    until(lambda: effects(probe, "after it") == 1, what="the effect of the next")
    assert effects(probe, "published twice") == 1


@pytest.mark.parametrize("point", ["before-commit", "after-commit"])
def test_retry_after_a_crash_around_the_commit_takes_effect_once(
    probe: Probe, tmp_path: Path, point: str
) -> None:
    probe.kill("service")
    probe.start("service")
    flag = tmp_path / "die"
    probe.kill("service")
    probe.start("service", FAULT_POINT=f"{point}:{flag}")
    flag.touch()
    key, note = f"key-{point}", WriteNote(text=f"killed {point}")

    def asked_again() -> bool:
        try:
            return probe.call(note, key=key).text == note.text
        except Exception:
            if probe.has_died("service"):
                probe.kill("service")
                probe.start("service")
            return False

    until(asked_again, within=40, what="an answer")
    until(lambda: effects(probe, note.text) == 1, what="the effect")
    assert probe.call(CountNotes(text=note.text)).count == 1
    probe.kill("service")
    probe.start("service")


def test_malformed_event_is_dead_lettered_without_blocking_others(
    probe: Probe,
) -> None:
    with pika.BlockingConnection(pika.URLParameters(probe.testbed.amqp_admin)) as connection:
        channel = connection.channel()
        channel.basic_publish("probe.events", "note_written.v1", b"{not an event")
        dead = until(
            lambda: channel.basic_get(topology.dead_queue("probe"), auto_ack=True)[2],
            what="the dead letter",
        )
    assert dead == b"{not an event"
    probe.call(WriteNote(text="after nonsense"))
    until(lambda: effects(probe, "after nonsense") == 1, what="the effect")


def test_only_old_idempotency_keys_and_events_are_purged(probe: Probe) -> None:
    probe.call(WriteNote(text="young"))
    until(lambda: effects(probe, "young") == 1, what="the effect")
    for column, table in (("at", "idempotency"), ("handled_at", "inbox")):
        old = f"{column} < now() - interval '35 days'"
        probe.sql(
            f"UPDATE {table} SET {column} = now() - interval '40 days' WHERE ctid ="  # noqa: S608 - constants
            f" (SELECT ctid FROM {table} WHERE {column} IS NOT NULL LIMIT 1)"
        )
        with Session(probe.database) as session:
            assert tidy(session, now()) == 1
            session.commit()
        assert probe.sql(f"SELECT 1 FROM {table} WHERE {old}") == []  # noqa: S608 - constants
    assert effects(probe, "young") == 1
    assert probe.sql("SELECT 1 FROM inbox WHERE aggregate = 'young' OR handled_at IS NOT NULL")
