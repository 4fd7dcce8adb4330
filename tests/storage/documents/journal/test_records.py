"""Applications, answers, messages and outcomes are numbered, searchable journal entries."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from typing import Any

import pikepdf
import pytest

from services.cases.contract.events.completion import NoticeAccepted
from services.cases.contract.events.dialogue import MessageSent
from services.cases.contract.events.journal import JournalRestated
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.types.records import CaseRecord
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import DocumentNotFound, NotAnEntry
from services.documents.contract.operations import GetDocument, ListJournal, OpenContent
from services.documents.contract.operations.journal import CorrectEntry
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import write_next_letter
from services.documents.journal.sweeps import register_entries
from services.documents.letters.records import application_of
from tests.storage.documents.entries import ARCHIVIST, AUDITOR, entered, lift, sent, shield
from tests.storage.documents.letters.test_letters import text_of, utility
from tests.storage.documents.stories import (
    KARI,
    NOON,
    NUMBER,
    OTHER_UTILITY,
    SIRI,
    SYSTEM,
    about,
    audit_log,
    consume,
    created,
    decision_recorded,
    received,
    run_operation,
    submitted,
    uploaded,
    whole_journal,
)
from tests.support.inputs import oversized


def register() -> int:
    with begin(SYSTEM) as work:
        return register_entries(work)


def record(source: str, subject: str = "message", **more: Any) -> CaseRecord:
    given = {"incoming": False, "at": clock.now(), "by": "Siri Saksbehandler", **more}
    return CaseRecord.model_validate({"source": source, "subject": subject, **given})


def message(text: str, *files: str, **more: Any) -> MessageSent:
    written = record(f"message:{text}", text=text, document_ids=files, **more)
    by = {"person_id": "siri", "name": "Siri Saksbehandler"}
    facts = {"message_id": text, "kind": "notice", "side": "utility", "by": by}
    return MessageSent(**about(4, "in_progress"), **facts, document_ids=files, record=written)


def found(q: str, actor=ARCHIVIST) -> list[int | None]:
    page = run_operation(ListJournal(view="period", q=q), actor)
    return sorted(each.document.journal_number for each in page.items)


def test_the_application_is_the_first_entry_and_a_pdf_a(store: ObjectStore) -> None:
    consume(utility(), created())
    plan = uploaded(store, oversized(2048), "IMG_1.pdf", kind="SITUASJONSPLAN")
    inspect_next_file()
    consume(received(plan), received(plan))
    assert [register(), register()] == [3, 0]
    assert [
        (each.journal_number, each.journal_type, each.title, each.correspondent)
        for each in whole_journal()
    ] == [
        (1, "I", "Innsendt skjema: Rørleggermelding", "Fjell Rør AS"),
        (2, "I", "Situasjonsplan", "Fjell Rør AS"),
        (3, "U", "Kvittering på mottatt sak", "Fjell Rør AS"),
    ]
    application = whole_journal()[0].document_id
    assert "Dimensjon 32 mm" in text_of(store, application)
    pdf = b"".join(store.get(run_operation(OpenContent(document_id=application)).key))
    with pikepdf.open(BytesIO(pdf)) as opened:
        assert opened.open_metadata().pdfa_status == "2A"


def test_a_message_precedes_its_files_and_is_entered_once(store: ObjectStore) -> None:
    consume(utility(), created(), received())
    file = uploaded(store, oversized(2048))
    inspect_next_file()
    event = message("Vi godtar #panic[PE 32] her", file.document_id)
    consume(event, event)
    numbered = {each.journal_number: each for each in whole_journal()}
    assert (len(numbered), numbered[3].title) == (4, "Beskjed til foretaket")
    assert numbered[4].document_id == file.document_id
    assert "Vi godtar #panic[PE 32] her" in text_of(store, numbered[3].document_id)


def test_running_numbers_are_per_year_in_oslo_and_skip_uninspected_files(
    store: ObjectStore,
) -> None:
    new_year = datetime(2023, 12, 31, 23, 30, tzinfo=UTC)
    consume(utility(), created(), received())
    consume(message("før", at=new_year - timedelta(hours=1)), message("etter", at=new_year))
    waiting = uploaded(store, oversized(2048))
    consume(message("med fil", waiting.document_id))
    register()
    year = clock.today().year
    assert [(each.journal_year, each.journal_sequence) for each in whole_journal()] == [
        *((2023, 1), (2023, 2), (2024, 1), (year, 1), (year, 2), (None, None)),
    ]
    inspect_next_file()
    assert (register(), whole_journal()[-1].journal_sequence) == (1, 3)


def test_a_letter_names_the_firm_that_it_was_sent_to_also_after_a_transfer(
    store: ObjectStore,
) -> None:
    consume(utility(), created(), received(), decision_recorded())
    write_next_letter()
    successor = {"firm_id": "firm-2", "name": "Dal VVS AS", "orgnr": "310529915"}
    consume(CaseAssigned(**about(20, "approved", firm=successor)))
    entered(store, "U")
    register()
    names = [each.correspondent for each in whole_journal(SIRI)]
    assert names == ["Fjell Rør AS", "Fjell Rør AS", "Fjell Rør AS", "Dal VVS AS"]


def test_restating_adds_what_is_missing_and_changes_no_number(store: ObjectStore) -> None:
    consume(utility(), created(), submitted())
    file = sent(store)
    consume(message("ny"))
    before = {each.document_id: each.journal_number for each in whole_journal()}
    assert before[file] == 1
    old = [
        application_of(received(), NOON),
        record("step:5", "accept_notice", at=NOON + timedelta(1)),
    ]
    event = JournalRestated(**about(4, "in_progress"), records=[*old, message("ny").record])
    consume(event, event)
    after = {each.document_id: (each.journal_number, each.record) for each in whole_journal()}
    assert {key: after.pop(key)[0] for key in before} == before
    assert sorted(after.values()) == [(3, "application"), (4, "outcome")]


def test_a_restated_application_does_not_reveal_a_shielded_file(store: ObjectStore) -> None:
    consume(utility(), created(), submitted())
    file = sent(store, "legeerklæring.pdf")
    consume(message("ny"))
    shield(file)
    named = received().model_copy(update={"summary": [({"nb": "Vedlegg"}, "legeerklæring.pdf")]})
    consume(JournalRestated(**about(4, "in_progress"), records=[application_of(named, NOON)]))
    assert [each.record for each in whole_journal(KARI)] == ["message"]
    lift(file)
    assert "application" in [each.record for each in whole_journal(KARI)]


def test_an_unsubmitted_file_has_no_entry_to_correct(store: ObjectStore) -> None:
    consume(utility(), created(), received())
    file = uploaded(store, oversized(2048), actor=SIRI).document_id
    with pytest.raises(NotAnEntry):
        run_operation(CorrectEntry(document_id=file, title="Skisse", reason="Bedre tittel"), SIRI)


def test_an_acceptance_with_a_letter_is_not_restated(store: ObjectStore) -> None:
    consume(utility(), NoticeAccepted(**about(4, "approved")))
    consume(JournalRestated(**about(4, "approved"), records=[record("step:4", "accept_notice")]))
    assert whole_journal() == []


@pytest.mark.parametrize(
    ("q", "numbers"),
    [
        ("statsforv", [3]),
        ("UTTALELSE grøft", [3]),
        ("uttalelse eksempelveien", [3]),
        ("fjell rør", [1, 2]),
        ("Eksempelveien 14", [1, 2, 3]),
        ("va 2023 123", [1, 2, 3]),
        (f"{NUMBER}-2", [2]),
        ("1/2023", [1]),
        ("uttalelse fjell", []),
        ("'); DROP TABLE document; --", []),
        ("&|!:*%_\\", []),
    ],
)
def test_search(store: ObjectStore, q: str, numbers: list[int]) -> None:
    consume(utility(), created(), received())
    entered(store, "I", "Uttalelse om vei/grøft", correspondent="Statsforvalteren")
    register()
    assert found(q) == numbers
    assert found(q, OTHER_UTILITY) == []


def test_a_correction_retains_the_old_value(store: ObjectStore) -> None:
    consume(utility(), created(), received())
    entry = entered(store, "I", "Brev fra Ola", dated_on=date(2023, 3, 1)).document_id
    register()
    correction = CorrectEntry(
        document_id=entry, title="Nabomerknad", dated_on=date(2023, 3, 1), reason="Navn i tittel"
    )
    assert run_operation(correction, ARCHIVIST).title == "Nabomerknad"
    [kept] = run_operation(GetDocument(document_id=entry), SIRI).corrections
    assert (kept.field, kept.old, kept.new) == ("title", "Brev fra Ola", "Nabomerknad")
    assert run_operation(GetDocument(document_id=entry), KARI).corrections == []
    assert (found("nabomerknad"), found("ola")) == ([3], [])
    [logged] = audit_log("entry_corrected")
    assert "Ola" not in str(logged.facts)

    with pytest.raises(InvalidRequest) as unchanged:
        run_operation(correction, ARCHIVIST)
    assert unchanged.value.errors[0].code == "nothing_corrected"
    with pytest.raises(RoleMissing):
        run_operation(correction, AUDITOR)
    with pytest.raises(DocumentNotFound):
        run_operation(correction, OTHER_UTILITY)
