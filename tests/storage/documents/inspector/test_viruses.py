"""No file is served until the virus scanner has found all of it clean."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from datetime import timedelta

import pytest
from sqlalchemy import select, update

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Refusal
from services.chassis.objects import ObjectStore, content_key
from services.documents.contract.operations import OpenContent
from services.documents.files.sweeps import purge_virus_checks
from services.documents.inspection import virus_scanner
from services.documents.inspector import quarantine
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.rescan import Rescanner
from services.documents.inspector.write_letters import write_next_letter
from services.documents.model import Document, VirusCheck
from services.documents.settings import documents_settings
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    KARI,
    READER,
    SIRI,
    STRANGER,
    SYSTEM,
    audit_log,
    consume,
    created,
    information_requested,
    journal,
    later,
    published_types,
    run_operation,
    send_in,
    sha256,
    submitted,
    uploaded,
)
from tests.support.infected import INFECTED, nested, pdf_with, zipped
from tests.support.inputs import edit_locked, oversized
from tests.support.liars import LIARS, liar
from tests.support.virus_scanner import VirusScanner

pytestmark = pytest.mark.slow

PAPER = oversized(2048)
LATE = b"harmless today, known tomorrow"


@pytest.fixture(autouse=True)
def case(store: ObjectStore) -> None:
    """Create a case that accepts uploads."""
    consume(created(), submitted())


@pytest.fixture
def own_scanner(scanner: VirusScanner) -> Iterator[VirusScanner]:
    """A scanner that the test may stop or reconfigure. It is restarted afterwards."""
    yield scanner
    scanner.start()


def due_again() -> None:
    with begin(SYSTEM) as work:
        work.session.execute(update(Document).values(leased_until=work.now))


def inspect_all() -> dict[str, str | None]:
    """Inspect all due files, and return the rejection reasons by file name."""
    while inspect_next_file():
        pass
    return {document.filename: document.reason for document in journal()}


def served(document_id: str) -> list[Actor]:
    """Return the actors who can download the document."""
    given = []
    for actor in (KARI, READER, SIRI, STRANGER):
        try:
            run_operation(OpenContent(document_id=document_id), actor)
        except Refusal:
            continue
        given.append(actor)
    return given


def test_embedded_virus_is_found_and_the_file_is_never_served(store: ObjectStore) -> None:
    files = {f"{name}.pdf": content for name, content in INFECTED.items()}
    sent = [uploaded(store, content, name) for name, content in files.items()]
    send_in(*sent)

    assert inspect_all() == dict.fromkeys(files, "infected")
    assert [served(document.document_id) for document in sent] == [[]] * len(sent)
    assert not any(store.head(content_key(sha256(content))) for content in files.values())


@pytest.mark.parametrize("revision", [3, 4, 6])
def test_an_edit_locked_pdf_is_accepted_and_still_scanned(
    store: ObjectStore, revision: int
) -> None:
    uploaded(store, edit_locked(PAPER, revision), "clean.pdf")
    uploaded(store, edit_locked(INFECTED["as it is"], revision), "infected.pdf")

    assert inspect_all() == {"clean.pdf": None, "infected.pdf": "infected"}


def test_unscannable_file_is_rejected_with_the_reason(store: ObjectStore) -> None:
    locked = bytearray(zipped(PAPER))
    locked[6] |= 1  # the ZIP encryption flag
    locked[locked.index(b"PK\x01\x02") + 8] |= 1
    files = {
        "deep.pdf": (nested(PAPER, 20), "nested"),
        "zip64.pdf": (zipped(PAPER, zip64=True), "nested"),
        "locked.pdf": (bytes(locked), "encrypted"),
        "honest.pdf": (nested(PAPER, 3), None),
    }
    for name, (attached, _) in files.items():
        uploaded(store, pdf_with(attached), name)

    assert inspect_all() == {name: reason for name, (_, reason) in files.items()}


def test_file_over_the_scanners_size_limit_is_rejected(
    store: ObjectStore, own_scanner: VirusScanner
) -> None:
    own_scanner.start("StreamMaxLength 1M")
    uploaded(store, oversized(9 * 1024 * 1024), "large.pdf")
    uploaded(store, PAPER, "small.pdf")

    assert inspect_all() == {"large.pdf": "too_complex", "small.pdf": None}


def test_scanner_outage_delays_files_but_not_letters(
    store: ObjectStore, own_scanner: VirusScanner
) -> None:
    own_scanner.stop()
    document = uploaded(store, PAPER)
    consume(utility(), information_requested())

    assert inspect_next_file() == 0
    assert write_next_letter() == 1
    states = {each.document_id: each.state for each in journal()}
    assert states.pop(document.document_id) == "quarantined"
    assert [*states.values()] == ["accepted"]
    assert served(document.document_id) == []

    own_scanner.start()
    assert inspect_next_file() == 1, "at once: no attempt was made, so nothing has to be waited for"
    assert {each.state for each in journal()} == {"accepted"}


def test_no_file_is_sent_to_a_server_that_does_not_identify_as_a_scanner(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def all_is_well() -> None:
        with server.accept()[0] as connection:
            connection.recv(100)
            connection.sendall(b"stream: OK\0")
        server.close()

    uploaded(store, PAPER)
    with socket.create_server(("127.0.0.1", 0)) as server:
        monkeypatch.setenv("VIRUS_SCANNER", f"127.0.0.1:{server.getsockname()[1]}")
        documents_settings.cache_clear()
        threading.Thread(target=all_is_well, daemon=True).start()
        assert inspect_next_file() == 0


@pytest.mark.parametrize("lie", LIARS)
def test_ambiguous_scanner_reply_keeps_the_file_in_quarantine(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch, lie: str
) -> None:
    document = uploaded(store, PAPER)
    send_in(document)
    monkeypatch.setattr(virus_scanner, "SCAN_TIMEOUT_SECONDS", 0.4)
    monkeypatch.setattr(virus_scanner, "STILL_WAITING_SECONDS", 0.1)
    with liar(LIARS[lie]) as address:
        monkeypatch.setenv("VIRUS_SCANNER", address)
        documents_settings.cache_clear()
        assert inspect_next_file() == 1

    assert journal()[0].state == "quarantined"
    assert served(document.document_id) == []
    with begin(SYSTEM) as work:
        row = work.session.scalars(select(Document)).one()
        assert (row.attempts, row.leased_until > work.now) == (0, True)


def test_streaming_to_the_scanner_stops_at_the_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(virus_scanner, "SCAN_TIMEOUT_SECONDS", -1)
    pieces = iter([b"first", b"second"])
    with pytest.raises(virus_scanner.NoAnswer):
        virus_scanner.scan(pieces, lambda: None)

    assert list(pieces) == [b"second"]


def test_a_slow_scanner_holds_up_one_file_and_one_inspector(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    slow, other = uploaded(store, PAPER, "slow.pdf"), uploaded(store, oversized(4096), "other.pdf")
    meanwhile: list[dict[str, str]] = []

    def answer(connection: socket.socket) -> None:
        if not meanwhile:
            meanwhile.append({})
            due_again()  # the initial lease has expired
            threading.Event().wait(0.3)
            while inspect_next_file():
                pass
            meanwhile[0] = {each.document_id: each.state for each in journal()}
        connection.sendall(b"stream: OK\0")

    monkeypatch.setattr(virus_scanner, "STILL_WAITING_SECONDS", 0.1)
    with liar(answer) as address:
        monkeypatch.setenv("VIRUS_SCANNER", address)
        documents_settings.cache_clear()
        assert inspect_next_file() == 1

    assert meanwhile == [{slow.document_id: "quarantined", other.document_id: "accepted"}]
    assert published_types().count("document_accepted.v1") == 2


def test_file_that_crashes_the_scanner_is_retried_with_backoff(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, PAPER)
    pauses = []
    with begin(SYSTEM) as work:
        start = work.session.scalars(select(Document)).one().created_at
    for minutes in (0, 1, 5, 60):
        moment = start + timedelta(minutes=minutes)
        monkeypatch.setattr("services.chassis.clock.now", lambda at=moment: at)
        due_again()
        claim = quarantine.claim_next()
        assert claim is not None
        quarantine.release(claim, counted=False, back_off=True)
        with begin(SYSTEM) as work:
            row = work.session.scalars(select(Document)).one()
            pauses.append(round((row.leased_until - moment).total_seconds()))
        monkeypatch.undo()

    assert pauses == [5, 60, 300, 600]


def test_identical_content_is_scanned_once(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, PAPER, "a.pdf")
    uploaded(store, INFECTED["a ZIP"], "b.pdf")
    inspect_all()
    uploaded(store, PAPER, "c.pdf")
    uploaded(store, INFECTED["a ZIP"], "d.pdf")
    monkeypatch.setattr(virus_scanner, "scan", None)

    assert inspect_all() == {"a.pdf": None, "b.pdf": "infected", "c.pdf": None, "d.pdf": "infected"}


def test_file_found_by_new_signatures_is_withdrawn_from_every_case(
    store: ObjectStore, own_scanner: VirusScanner
) -> None:
    late, lost = pdf_with(LATE), oversized(4096)
    sent = [uploaded(store, late, "a.pdf"), uploaded(store, late, "b.pdf", actor=SIRI)]
    sent += [uploaded(store, PAPER, "c.pdf"), uploaded(store, lost, "d.pdf")]
    send_in(*sent)
    inspect_all()
    store.delete(content_key(sha256(lost)))
    look = Rescanner()
    assert look.take_next() == 0, "the scanner has learnt nothing since"

    own_scanner.learn({"Late.Finding": LATE})
    assert [look.take_next() for _ in range(4)] == [1, 1, 1, 0]

    assert {document.filename: document.reason for document in journal(SIRI)} == {
        "a.pdf": "infected",
        "b.pdf": "infected",
        "c.pdf": None,
        "d.pdf": None,
    }
    assert served(sent[0].document_id) == served(sent[1].document_id) == []
    assert published_types()[-4:] == ["document_withdrawn.v1", "document_rejected.v1"] * 2
    found = {
        entry.facts["document_id"]: entry.facts for entry in audit_log("document_withdrawn.v1")
    }
    assert [found[each.document_id]["sent_to_firm"] for each in sent[:2]] == [False, True]
    assert "Late.Finding" in found[sent[0].document_id]["finding"]


def test_false_positive_is_reverted_by_newer_signatures(
    store: ObjectStore, own_scanner: VirusScanner
) -> None:
    sent = uploaded(store, pdf_with(LATE), "a.pdf")
    send_in(sent, uploaded(store, INFECTED["a ZIP"], "b.pdf"))
    inspect_all()
    look = Rescanner()
    for known, reason in (({"False.Alarm": LATE}, "infected"), ({}, None)):
        own_scanner.learn(known)
        assert [look.take_next(), look.take_next()] == [1, 0]
        assert {each.filename: each.reason for each in journal()} == {
            "a.pdf": reason,
            "b.pdf": "infected",
        }

    assert served(sent.document_id) == [KARI, READER, SIRI]
    assert published_types()[-1] == "document_accepted.v1"


def test_unpublished_finding_is_published_by_the_next_run(store: ObjectStore) -> None:
    uploaded(store, PAPER)
    inspect_all()
    with begin(SYSTEM) as work:  # as if killed before publishing the finding
        work.session.execute(update(VirusCheck).values(reason="infected", finding="Late"))

    assert Rescanner().take_next() == 1
    assert journal()[0].reason == "infected"


def test_first_scans_take_priority_over_rescans(
    store: ObjectStore, own_scanner: VirusScanner
) -> None:
    uploaded(store, PAPER, "a.pdf")
    inspect_all()
    own_scanner.learn({"Late.Finding": LATE})
    uploaded(store, oversized(4096), "b.pdf")

    assert Rescanner().take_next() == 0
    inspect_all()
    assert Rescanner().take_next() == 1


def test_scan_results_without_a_document_are_purged(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, PAPER, "a.pdf")
    uploaded(store, INFECTED["a ZIP"], "b.pdf")
    inspect_all()
    with begin(SYSTEM) as work:
        assert purge_virus_checks(work) == 0, "it is remembered for a day"
    moment = later(hours=25)
    monkeypatch.setattr("services.chassis.clock.now", lambda: moment)
    with begin(SYSTEM) as work:
        assert purge_virus_checks(work) == 1
        assert work.session.scalars(select(VirusCheck.sha256)).all() == [sha256(PAPER)]
