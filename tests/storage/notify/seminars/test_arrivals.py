"""Inbox arrival: an event is handled at once, queued behind an earlier one, or a duplicate."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

from services.chassis.db import inbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope
from services.chassis.transport.specs import ListenerSpec, declared
from services.notify.service import NotifyService
from tests.support import seeded
from tests.support.waiting import until

SYSTEM = Actor.system("notify")


def envelope_for(aggregate: str, sequence: int) -> Envelope:
    """Build an event envelope for an aggregate."""
    with begin(SYSTEM) as work:
        return Envelope(
            id=seeded.identifier(), type="case_received.v1", source="cases", utility="",
            aggregate=aggregate, sequence=sequence, at=work.now, actor={}, trace="", data={},
        )  # fmt: skip


def arrived(envelope: Envelope) -> inbox.Arrival:
    """Record the event's arrival, as the consumer does."""
    with begin(SYSTEM) as work:
        return inbox.arrive(work.session, envelope, work.now)


def test_an_event_is_new_once(database: str) -> None:
    event = envelope_for("case", 1)
    assert [arrived(event), arrived(event)] == ["new", "known"]


def test_event_from_a_rolled_back_transaction_is_new_again(database: str) -> None:
    event = envelope_for("case", 1)
    try:
        with begin(SYSTEM) as work:
            assert inbox.arrive(work.session, event, work.now) == "new"
            raise ValueError
    except ValueError:
        assert arrived(event) == "new"


def test_event_waits_behind_an_unhandled_event_of_its_aggregate(database: str) -> None:
    first, second, earlier, other = (
        envelope_for(*which) for which in (("case", 5), ("case", 6), ("case", 4), ("another", 6))
    )
    with begin(SYSTEM) as work:
        inbox.store(work.session, first, work.now, attempts=1)
        assert not inbox.note_failure(work.session, first.id, "ValueError", work.now)
    assert [arrived(event) for event in (second, earlier, other)] == ["behind", "new", "new"]
    with begin(SYSTEM) as work:
        later = work.now + timedelta(minutes=5)
        assert inbox.claim_next(work.session, later, crashed=False) == (first.id, 2)
        row = inbox.lock_unhandled(work.session, second.id)
        assert row is not None
        assert Envelope.model_validate(row.envelope) == second


def test_two_processes_handle_two_events_of_an_aggregate_one_after_the_other(
    database: str,
) -> None:
    order: list[str] = []

    def handle(envelope: Envelope, entered: threading.Event, go_on: threading.Event) -> None:
        with begin(SYSTEM) as work:
            entered.set()
            assert inbox.arrive(work.session, envelope, work.now) == "new"
            order.append(f"{envelope.sequence} begins")
            assert go_on.wait(20)
            order.append(f"{envelope.sequence} ends")

    begun, let_go, at_once = threading.Event(), threading.Event(), threading.Event()
    at_once.set()
    first = threading.Thread(
        target=handle, args=(envelope_for("case", 1), threading.Event(), let_go)
    )
    first.start()
    until(lambda: order, what="the first one")
    second = threading.Thread(target=handle, args=(envelope_for("case", 2), begun, at_once))
    second.start()
    assert begun.wait(20)
    until(_somebody_waits, what="the second one at the lock")
    let_go.set()
    first.join()
    second.join()
    assert order == ["1 begins", "1 ends", "2 begins", "2 ends"]


def test_retry_waits_while_another_replica_handles_an_earlier_event(database: str) -> None:
    earlier, later = envelope_for("case", 1), envelope_for("case", 2)

    def retry() -> bool:
        with begin(SYSTEM) as work:
            return inbox.lock_unhandled(work.session, later.id) is not None

    with begin(SYSTEM) as work:
        inbox.store(work.session, later, work.now, attempts=1)
    with ThreadPoolExecutor(1) as replica:
        with begin(SYSTEM) as work:
            assert inbox.arrive(work.session, earlier, work.now) == "new"
            retried = replica.submit(retry)
            until(lambda: retried.done() or _somebody_waits(), what="the retry")
            assert not retried.done()
        assert retried.result()


def _somebody_waits() -> bool:
    with begin(SYSTEM) as work:
        waits = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"
        return bool(work.session.connection().exec_driver_sql(waits).scalar_one())


def test_codes_links_and_ended_sessions_have_a_queue_of_their_own() -> None:
    ahead = {spec.event.type_name() for spec in declared(NotifyService, ListenerSpec) if spec.ahead}
    assert ahead == {"code_issued.v1", "link_issued.v1", "session_ended.v1"}
