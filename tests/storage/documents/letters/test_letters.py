"""Each event produces one letter, regardless of duplicates and delivery order."""

from __future__ import annotations

import base64
import io
import os
import signal
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from unittest.mock import Mock

import pytest
from pypdf import PdfReader
from sqlalchemy import select, update

from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.events.routing import CaseRouted
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Envelope, Event, InvalidRequest
from services.chassis.objects import ObjectStore, content_key
from services.documents.contract.errors import CaseUnknown
from services.documents.contract.operations import OpenContent, PreviewLetter, PreviewLetterText
from services.documents.inspection import isolation
from services.documents.inspector import write_letters
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import write_next_letter
from services.documents.letters.letter import Letter
from services.documents.model import LetterJob
from services.documents.settings import documents_settings
from services.documents.store import letters
from services.identity.contract.events.firms import FirmApproved, FirmRegistered
from services.identity.contract.events.utilities import UtilityConfigured
from tests.storage.documents.stories import (
    CASE,
    KARI,
    OTHER_UTILITY,
    REACTIONS,
    SIRI,
    SYSTEM,
    UTILITY,
    about,
    consume,
    created,
    decision_recorded,
    information_requested,
    journal,
    later,
    published_types,
    received,
    run_operation,
    send_in,
    statement_given,
    submitted,
    uploaded,
)
from tests.support.inputs import oversized
from tests.support.waiting import until

FIRM = {
    "firm_id": "firm-1",
    "orgnr": "310529915",
    "name": "Fjell Rør AS",
    "professions": ["rorlegger"],
    "emails": {"post": "post@fjell.example"},
}


def utility(name: str = "Eksempel kommune") -> UtilityConfigured:
    return UtilityConfigured(
        utility_id=UTILITY,
        name=name,
        short_name="Eksempel",
        duty_phone="+4712345678",
        training=False,
    )


def text_of(store: ObjectStore, document_id: str) -> str:
    opened = run_operation(OpenContent(document_id=document_id))
    return words_of(b"".join(store.get(opened.key)))


def words_of(pdf: bytes) -> str:
    pages = PdfReader(io.BytesIO(pdf)).pages
    return " ".join(" ".join(page.extract_text() for page in pages).split())


def due_again() -> None:
    with begin(SYSTEM) as work:
        work.session.execute(update(LetterJob).values(leased_until=work.now))


@pytest.fixture(autouse=True)
def known(store: ObjectStore) -> None:
    """Set up the utility and a submitted case."""
    consume(utility(), created(), submitted())


def test_receipt_is_entered_in_the_journal(store: ObjectStore) -> None:
    consume(submitted(), received(uploaded(store, oversized(2048))))

    assert write_next_letter() == 0, "it is entered with the event"
    paper, letter = journal()
    assert letter.filename == "Kvittering VA-2023-000123.pdf"
    assert (letter.state, letter.direction, letter.letter) == ("accepted", "outgoing", "receipt")
    assert (paper.journal_number, letter.journal_number) == (2, 3)
    assert letter.uploaded_by == "Eksempel kommune"
    assert published_types()[-1] == "receipt_issued.v1"
    assert journal(SIRI) == [paper, letter]
    assert "Sone sør" in text_of(store, letter.document_id)


@pytest.mark.parametrize(
    ("event", "letter", "says"),
    [
        (information_requested("Hva er #panic[dette]?"), "deficiency", "Hva er #panic[dette]?"),
        (decision_recorded(), "decision", "Med vennlig hilsen Arne Godkjenner"),
        (statement_given(), "statement", "Det er kapasitet."),
    ],
)
def test_each_event_has_its_letter(
    store: ObjectStore, event: Event, letter: str, says: str
) -> None:
    consume(event)
    write_next_letter()

    (document,) = journal()
    assert document.letter == letter
    text = text_of(store, document.document_id)
    assert says in text
    assert "Eksempelveien 14, gnr. 164 bnr. 123" in text, "an address alone names no property"


def test_letter_preview_matches_what_the_firm_will_get(store: ObjectStore) -> None:
    consume(FirmApproved(**FIRM, revision=9, language="nn"))
    told_before = published_types()
    event = information_requested("Kvar går leidningen?")
    facts = event.model_dump(mode="json")
    ask_for = PreviewLetter(case_id=CASE, event=event.type_name(), facts=facts)
    seen = run_operation(ask_for, SIRI)
    assert (journal(SIRI), published_types(), write_next_letter()) == ([], told_before, 0)
    consume(event)
    write_next_letter()
    (sent,) = journal()
    assert seen.filename == sent.filename
    unsent = words_of(base64.b64decode(seen.pdf))
    assert unsent.replace(" · Førehandsvising, ikkje sendt", "") == text_of(store, sent.document_id)
    as_text = PreviewLetterText(case_id=CASE, event=event.type_name(), facts=facts)
    wording = run_operation(as_text, SIRI)
    assert (wording.language, wording.title in unsent) == ("nn", True)
    assert "Kvar går leidningen?" in str(wording.body)

    with pytest.raises(CaseUnknown):
        run_operation(ask_for, OTHER_UTILITY)
    with pytest.raises(CaseUnknown):
        run_operation(as_text, OTHER_UTILITY)
    with pytest.raises(InvalidRequest):
        run_operation(ask_for.model_copy(update={"event": "case_closed.v1"}), SIRI)


def test_extended_letter_is_reissued_with_its_open_items(store: ObjectStore) -> None:
    first = information_requested("Det første")
    answered = first.items[0].model_copy(update={"state": "answered"})
    joined = first.items[0].model_copy(update={"item_id": "i2", "number": 2, "text": "Det andre"})
    consume(first, first.model_copy(update={"revision": 6, "items": [answered, joined]}))
    while write_next_letter():
        pass

    _, second = journal()
    assert "Det andre" in text_of(store, second.document_id)
    assert "Det første" not in text_of(store, second.document_id)


def test_duplicate_event_creates_no_second_letter(store: ObjectStore) -> None:
    for _ in range(3):
        consume(received(), decision_recorded())
        while write_next_letter():
            pass

    assert [d.letter for d in journal()] == ["receipt", "decision"]
    assert published_types() == ["receipt_issued.v1", "letter_issued.v1"]


def test_a_letter_waits_for_its_letterhead(store: ObjectStore) -> None:
    elsewhere = {"utility": "utility-9"}
    event = received().model_copy(update={"case_id": "case-9"})
    consume(event, **elsewhere)

    assert write_next_letter() == 0
    known_now = utility().model_copy(update={"utility_id": "utility-9"})
    consume(known_now)
    assert write_next_letter() == 1


def test_crash_between_object_and_row_writes_the_letter_once(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Killed(BaseException):
        pass

    def die(*_: object) -> None:
        raise Killed

    consume(decision_recorded())
    with monkeypatch.context() as patched:
        patched.setattr(write_letters, "_enter", die)
        with pytest.raises(Killed):
            write_next_letter()
    assert journal() == []
    assert write_next_letter() == 0, "the dead one's lease still runs"

    due_again()
    assert write_next_letter() == 1
    assert len(journal()) == 1


def test_two_writers_of_one_letter_enter_it_once(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(decision_recorded())
    enter = write_letters._enter

    def overtaken(claim: write_letters.Claim, letter: Letter, sha256: str) -> bool:
        due_again()
        with monkeypatch.context() as inner:
            inner.setattr(write_letters, "_enter", enter)
            write_next_letter()
        return enter(claim, letter, sha256)

    with monkeypatch.context() as patched:
        patched.setattr(write_letters, "_enter", overtaken)
        write_next_letter()

    assert len(journal()) == 1
    assert published_types() == ["letter_issued.v1"]
    assert store.head(content_key(journal()[0].sha256)) is not None


def test_failing_letter_is_retried_and_does_not_block_others(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(*_: object) -> None:
        raise ValueError

    consume(statement_given().model_copy(update={"revision": 8}))
    first_tried = clock.now()
    with monkeypatch.context() as patched:
        patched.setattr(write_letters, "compose", broken)
        assert write_next_letter() == 1
    consume(decision_recorded())
    assert write_next_letter() == 1
    assert [d.letter for d in journal()] == ["decision"]

    with begin(SYSTEM) as work:
        assert letters.lock_next(work.session, first_tried) is None, "not before its pause is over"
    due_again()
    assert write_next_letter() == 1
    assert [d.letter for d in journal()] == ["decision", "statement"]


@pytest.mark.parametrize(
    ("first", "then", "filename"),
    [
        (("nn", 1), None, "Kvittering VA-2023-000123.pdf"),
        (("en", 2), ("nn", 1), "Receipt VA-2023-000123.pdf"),
        (("nb", 1), ("en", 2), "Receipt VA-2023-000123.pdf"),
    ],
)
def test_the_letter_is_in_the_firms_language(
    store: ObjectStore, first: tuple[str, int], then: tuple[str, int] | None, filename: str
) -> None:
    consume(FirmRegistered(**FIRM, municipality="Bergen", language=first[0], revision=first[1]))
    if then:
        consume(FirmApproved(**FIRM, language=then[0], revision=then[1]))
    elsewhere = FirmRegistered(**FIRM, municipality="Vestvik", language="en", revision=99)
    consume(elsewhere, utility="vestvik")
    consume(received())
    write_next_letter()

    assert journal()[0].filename == filename


def test_letter_names_the_current_zone_in_any_event_order(
    store: ObjectStore,
) -> None:
    north = {"code": "N", "name": "Sone nord", "email": "nord@vann.example", "phone": ""}
    routed = CaseRouted(**about(5, "in_progress"), zone=north)
    assigned = CaseAssigned(**about(6, "in_progress"))
    consume(assigned, routed, received(), statement_given())
    while write_next_letter():
        pass

    [statement] = [each for each in journal() if each.letter == "statement"]
    assert "Sone nord" in text_of(store, statement.document_id)


def test_stale_event_does_not_restore_an_old_utility_name(store: ObjectStore) -> None:
    for sequence, name in ((8, "Nytt navn"), (7, "Gammelt navn")):
        with begin(SYSTEM) as work:
            work.cause = Envelope(
                id=str(sequence),
                type="utility_configured.v1",
                source="identity",
                utility=UTILITY,
                aggregate=UTILITY,
                sequence=sequence,
                at=work.now,
                actor={},
                trace="",
                data={},
            )
            REACTIONS[UtilityConfigured](utility(name), work)
    consume(received())
    write_next_letter()

    assert journal(KARI)[0].uploaded_by == "Nytt navn"


def test_letter_job_contains_no_text_from_another_letter(store: ObjectStore) -> None:
    consume(received(), information_requested("Bare her"))
    with begin(SYSTEM) as work:
        jobs = work.session.scalars(select(LetterJob).order_by(LetterJob.revision)).all()

    assert [job.letter for job in jobs] == ["receipt", "deficiency"]
    assert "Bare her" not in str(jobs[0].content)


def test_files_that_hang_every_reader_delay_no_letter(store: ObjectStore) -> None:
    """The inspector never parses an untrusted file in its own process, so it can still write
    letters.
    """
    files = documents_settings().inspectors
    consume(created())
    sent = [uploaded(store, oversized(2048)) for _ in range(files - 1)]
    consume(utility(), submitted(), received(*sent), statement_given())
    send_in(uploaded(store, oversized(2048), actor=SIRI))
    for _ in range(files):
        isolation.start_idle_server()
    readers = [isolation.idle.get() for _ in range(isolation.idle.qsize())]
    for reader in readers:
        os.killpg(reader.process.pid, signal.SIGSTOP)
        isolation.idle.put(reader)
    with ThreadPoolExecutor() as loops:
        rounds = [loops.submit(inspect_next_file) for _ in range(files)]
        until(lambda: isolation.idle.qsize() == len(readers) - files, what="all files begun")
        assert write_next_letter() == 1
        written = [document.letter for document in journal(SIRI) if document.state == "accepted"]
        for reader in readers:
            os.killpg(reader.process.pid, signal.SIGCONT)

    assert written == ["receipt", "statement"], "the files are still in quarantine"
    assert [each.result() for each in rounds] == [1] * files
    assert {document.state for document in journal(SIRI)} == {"accepted"}


def test_pause_after_a_failure_doubles_up_to_ten_minutes(store, monkeypatch):
    consume(decision_recorded())
    now = Mock(return_value=later())
    monkeypatch.setattr("services.chassis.clock.now", now)
    monkeypatch.setattr(write_letters, "compose", Mock(side_effect=OSError))
    assert write_next_letter() == 1
    for seconds in (20, 40, 80, 160, 320, 600):
        for step, attempts in ((seconds - 1, 0), (2, 1)):
            now.return_value += timedelta(seconds=step)
            assert write_next_letter() == attempts
