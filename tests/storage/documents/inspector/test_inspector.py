"""The inspector gives every quarantined file a verdict, despite crashes and outages."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from queue import Queue

import pytest
from sqlalchemy import select, update

from services.chassis.db.transaction import begin
from services.chassis.objects import NoSuchObject, ObjectStore, content_key
from services.documents.catalogue import kinds
from services.documents.files.store import uploads
from services.documents.files.sweeps import clear_staging
from services.documents.inspector import inspect_files, quarantine
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.waiting import count_waiting, ensure_database
from services.documents.model import Document, Upload
from services.documents.settings import documents_settings
from services.documents.store import documents
from services.documents.store.inspector_calls import listen_for_wakeups
from tests.storage.documents.stories import (
    SIRI,
    SYSTEM,
    announce,
    complete,
    consume,
    created,
    information_requested,
    journal,
    later,
    published_types,
    send,
    sha256,
    submitted,
    uploaded,
)
from tests.support.inputs import exe_named_pdf, oversized
from tests.unit.documents.samples import TYPE_CONFUSION

PAPER = oversized(9 * 1024 * 1024)
SMALL = oversized(2048)


class Killed(BaseException):
    """Simulates the process being killed."""


@pytest.fixture(autouse=True)
def draft(store: ObjectStore) -> Iterator[None]:
    """Create a case that accepts uploads."""
    consume(created())
    yield
    assert not documents_settings().staging_dir.exists() or not any(
        documents_settings().staging_dir.iterdir()
    )


def parts_left(store: ObjectStore) -> int:
    with begin(SYSTEM) as work:
        found = list(work.session.scalars(select(Upload)))
        return sum(store.head(key) is not None for up in found for key in uploads.part_keys(up))


def due_again() -> None:
    with begin(SYSTEM) as work:
        work.session.execute(update(Document).values(leased_until=work.now))


def attempts() -> int:
    with begin(SYSTEM) as work:
        return work.session.scalars(select(Document.attempts)).one()


def test_valid_file_is_accepted_and_stored_under_its_hash(store: ObjectStore) -> None:
    uploaded(store, PAPER)

    assert (inspect_next_file(), inspect_next_file()) == (1, 0)
    (document,) = journal()
    assert (document.state, document.media_type) == ("accepted", "application/pdf")
    assert document.sha256 == sha256(PAPER)
    assert b"".join(store.get(content_key(sha256(PAPER)))) == PAPER
    assert published_types() == ["document_uploaded.v1", "document_accepted.v1"]


@pytest.mark.parametrize("case", list(TYPE_CONFUSION)[:4])
def test_disguised_file_is_rejected_with_the_reason(store: ObjectStore, case: str) -> None:
    filename, content, reason = TYPE_CONFUSION[case]
    uploaded(store, content, filename)
    inspect_next_file()

    (document,) = journal()
    assert (document.state, document.reason) == ("rejected", reason)
    assert store.head(content_key(sha256(content))) is None
    assert published_types()[-1] == "document_rejected.v1"


def test_checksum_mismatch_is_rejected(store: ObjectStore) -> None:
    upload = announce(SMALL)
    send(store, upload, SMALL)
    complete(upload, sha256=sha256(b"noe annet"))
    inspect_next_file()

    assert journal()[0].reason == "checksum"


def test_a_rejected_files_bytes_are_removed_and_its_row_stays(store: ObjectStore) -> None:
    uploaded(store, exe_named_pdf())
    with begin(SYSTEM) as work:
        assert clear_staging(work) == 0, "a file in quarantine keeps its parts"
    inspect_next_file()
    with begin(SYSTEM) as work:
        assert clear_staging(work) == 1
    with begin(SYSTEM) as work:
        assert clear_staging(work) == 0

    assert parts_left(store) == 0
    assert journal()[0].state == "rejected"


def test_an_unclaimed_upload_is_cleared_when_it_has_expired(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    send(store, announce(SMALL), SMALL)
    for hours, left in ((24.5, 1), (25.1, 0)):
        moment = later(hours=hours)
        monkeypatch.setattr("services.chassis.clock.now", lambda at=moment: at)
        with begin(SYSTEM) as work:
            clear_staging(work)
        monkeypatch.undo()
        assert parts_left(store) == left


@pytest.mark.parametrize("where", ["inspect", "accept", "put"])
def test_file_is_inspected_again_after_a_crash_at_any_step(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch, where: str
) -> None:
    def die(*_: object) -> None:
        raise Killed

    uploaded(store, SMALL)
    with monkeypatch.context() as patched:
        if where == "inspect":
            patched.setattr(inspect_files, "inspect_isolated", die)
        elif where == "accept":
            patched.setattr(quarantine, "accept", die)
        else:
            patched.setattr(type(store), "put", die)
        with pytest.raises(Killed):
            inspect_next_file()
    assert journal()[0].state == "quarantined"
    assert inspect_next_file() == 0, "the dead one's lease still runs"

    due_again()
    assert inspect_next_file() == 1
    assert journal()[0].state == "accepted"
    assert published_types() == ["document_uploaded.v1", "document_accepted.v1"]


def test_lease_lasts_65_seconds_plus_one_per_4_megabytes(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, PAPER)
    with begin(SYSTEM) as work:
        assert documents.lock_next_to_typeset(work.session) is None, "it is no receipt"
    began, claims = later(), []
    for seconds in (0, 67, 68):
        moment = began + timedelta(seconds=seconds)
        monkeypatch.setattr("services.chassis.clock.now", lambda at=moment: at)
        claims.append(quarantine.claim_next() is not None)

    assert claims == [True, False, True]


def test_file_that_crashes_the_inspector_is_rejected_after_five_attempts(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def die(*_: object) -> None:
        raise Killed

    uploaded(store, SMALL)
    monkeypatch.setattr(inspect_files, "inspect_isolated", die)
    for _ in range(quarantine.MAX_ATTEMPTS):
        due_again()
        with pytest.raises(Killed):
            inspect_next_file()
    due_again()

    assert inspect_next_file() == 1
    assert (journal()[0].state, journal()[0].reason) == ("rejected", "unreadable")


def test_failing_step_counts_as_an_attempt(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, SMALL)
    monkeypatch.setattr(kinds, "allowed_format", lambda *_: "a format no step knows")
    inspect_next_file()

    assert journal()[0].state == "quarantined"
    assert attempts() == 1


def test_slow_files_of_one_sender_do_not_block_others(store: ObjectStore) -> None:
    theirs = [uploaded(store, SMALL, f"{n}.pdf").document_id for n in range(3)]
    consume(submitted())
    other = uploaded(store, SMALL, "other.pdf", actor=SIRI).document_id
    claims = [quarantine.claim_next() for _ in range(4)]

    assert [claim and claim.document_id for claim in claims] == [*theirs[:2], other, None]


def test_store_outage_does_not_count_as_an_attempt(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def away(*_: object) -> None:
        raise ConnectionError

    uploaded(store, SMALL)
    for _ in range(quarantine.MAX_ATTEMPTS + 2):
        with monkeypatch.context() as patched:
            patched.setattr(type(store), "get", away)
            due_again()
            inspect_next_file()
    assert attempts() == 0

    due_again()
    inspect_next_file()
    assert journal()[0].state == "accepted"


def test_lost_parts_end_as_unreadable(store: ObjectStore) -> None:
    document = uploaded(store, SMALL)
    with begin(SYSTEM) as work:
        upload = work.session.scalars(
            select(Upload).where(Upload.document_id == document.document_id)
        ).one()
        for key in uploads.part_keys(upload):
            store.delete(key)
    for _ in range(quarantine.MAX_ATTEMPTS + 1):
        due_again()
        inspect_next_file()

    assert journal()[0].reason == "unreadable"


def test_two_inspectors_of_one_file_give_one_verdict(store: ObjectStore) -> None:
    uploaded(store, SMALL)
    slow = quarantine.claim_next()
    due_again()
    assert slow is not None
    inspect_next_file()

    assert quarantine.accept(slow, slow.sha256 or "", None) is False
    assert quarantine.reject(slow, "unreadable") is False
    quarantine.release(slow, counted=False)
    assert journal()[0].state == "accepted"
    assert published_types() == ["document_uploaded.v1", "document_accepted.v1"]
    due_again()
    assert quarantine.claim_next() is None


def test_a_file_whose_bytes_were_erased_meanwhile_is_inspected_again(store: ObjectStore) -> None:
    uploaded(store, SMALL)
    claim = quarantine.claim_next()
    assert claim is not None
    with pytest.raises(NoSuchObject):
        quarantine.accept(claim, sha256(SMALL), None)
    assert (journal()[0].state, published_types()) == ("quarantined", ["document_uploaded.v1"])

    due_again()
    inspect_next_file()
    assert b"".join(store.get(content_key(sha256(SMALL)))) == SMALL


def test_identical_files_are_stored_once(store: ObjectStore) -> None:
    uploaded(store, SMALL)
    uploaded(store, SMALL, "kopi.pdf")
    inspect_next_file()
    inspect_next_file()

    assert [d.state for d in journal()] == ["accepted", "accepted"]
    assert b"".join(store.get(content_key(sha256(SMALL)))) == SMALL


def test_inspector_is_woken_when_a_file_or_letter_is_queued(store: ObjectStore) -> None:
    calls: Queue[None] = Queue()
    is_over = threading.Event()

    def heard() -> None:
        calls.put(None)
        if is_over.is_set():
            raise Killed

    with ThreadPoolExecutor(1) as thread:
        listening = thread.submit(listen_for_wakeups, heard)
        calls.get(timeout=10)  # the listener has started
        uploaded(store, SMALL)
        calls.get(timeout=10)
        is_over.set()
        consume(information_requested())
        assert isinstance(listening.exception(timeout=10), Killed)


def test_quarantine_size_is_exported_as_a_metric(store: ObjectStore) -> None:
    from prometheus_client import REGISTRY

    uploaded(store, SMALL)
    ensure_database()
    count_waiting()

    assert REGISTRY.get_sample_value("documents_in_quarantine") == 1


def test_inspector_that_lost_its_lease_cannot_renew_or_release_it(
    store: ObjectStore,
) -> None:
    uploaded(store, SMALL)
    slow = quarantine.claim_next()
    assert slow is not None
    due_again()
    assert quarantine.claim_next() is not None
    due_again()
    quarantine.extend_lease(slow)
    quarantine.release(slow, counted=False)
    assert quarantine.claim_next() is not None
    assert attempts() == 3
