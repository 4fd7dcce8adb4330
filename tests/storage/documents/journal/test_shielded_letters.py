"""A letter that mentions a file hidden from firms (shielded) is hidden from them too."""

from __future__ import annotations

import pytest

from services.chassis.objects import ObjectStore
from services.documents.contract.operations import GetDocument, ShieldDocument
from services.documents.contract.types import Entry
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import write_next_letter
from tests.storage.documents.entries import BASIS, lift, seen, sent, shield
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    KARI,
    SIRI,
    consume,
    created,
    information_requested,
    journal,
    published_types,
    received,
    run_operation,
    submitted,
    uploaded,
    whole_journal,
)
from tests.support.inputs import oversized


@pytest.fixture
def file_id(store: ObjectStore) -> str:
    """A firm's file, sent before the case is received."""
    consume(created(), submitted())
    return sent(store, "tørr grøft æøå.pdf")


def receipt_naming(filename: str) -> str:
    """Issue a receipt that lists `filename`, and return its id."""
    label = {"nb": "Vedlegg", "nn": "Vedlegg", "en": "Attachment"}
    consume(
        utility(), received().model_copy(update={"summary": [(label, f"{filename}, annet.pdf")]})
    )
    [letter] = [each for each in journal(SIRI) if each.letter == "receipt"]
    return letter.document_id


def receipt_naming_again(filename: str) -> str:
    """Issue a deficiency letter that names `filename`, and return its id."""
    consume(information_requested(f"Hva viser {filename}?"))
    assert write_next_letter() == 1
    [letter] = [each for each in journal(SIRI) if each.letter == "deficiency"]
    return letter.document_id


def test_letters_naming_a_file_are_shielded_and_unshielded_with_it(file_id: str) -> None:
    letter_id = receipt_naming("tørr grøft æøå.pdf")
    application, receipt = run_operation(GetDocument(document_id=file_id), SIRI).named_in
    assert (application.title[:15], receipt.document_id) == ("Innsendt skjema", letter_id)
    assert run_operation(GetDocument(document_id=file_id), KARI).named_in == []
    shield(file_id)
    assert whole_journal() == []
    assert published_types().count("document_shielded.v1") == 3
    lift(file_id)
    assert seen() == [file_id, letter_id]


def test_letters_naming_another_file_or_opted_out_stay_visible(file_id: str) -> None:
    letter_id = receipt_naming("dyp-tørr grøft æøå.pdf")
    shield(file_id)
    assert seen() == [letter_id]
    lift(file_id)
    named = receipt_naming_again("tørr grøft æøå.pdf")
    fields = {"basis": BASIS, "reason": "Gjelder naboens helse.", "letters": []}
    run_operation(ShieldDocument(document_id=file_id, **fields), SIRI)
    assert seen() == [letter_id, named]


def test_shielding_a_namesake_file_does_not_shield_the_receipt(
    store: ObjectStore, file_id: str
) -> None:
    letter_id = receipt_naming("tørr grøft æøå.pdf")
    entry = Entry(journal_type="I", title="Brev fra naboen")
    paper = uploaded(store, oversized(2048), "tørr grøft æøå.pdf", actor=SIRI, entry=entry)
    inspect_next_file()
    assert run_operation(GetDocument(document_id=paper.document_id), SIRI).named_in == []
    shield(paper.document_id)
    assert seen() == [file_id, letter_id]


def test_letter_is_unshielded_with_the_last_file_it_names(store: ObjectStore, file_id: str) -> None:
    other = sent(store, "annet.pdf")
    letter_id = receipt_naming("tørr grøft æøå.pdf")
    shield(file_id)
    shield(other)
    lift(file_id)
    assert seen() == [file_id]
    lift(other)
    assert seen() == [file_id, other, letter_id]


def test_files_and_letters_of_another_case_are_unaffected(store: ObjectStore, file_id: str) -> None:
    name = "tørr grøft æøå.pdf"
    letter_id = receipt_naming(name)
    another = (created(), submitted(), information_requested(f"Hva viser {name}?"))
    consume(*(each.model_copy(update={"case_id": "case-2"}) for each in another))
    assert write_next_letter() == 1
    entry = Entry(journal_type="U", title="Skisse")
    uploaded(store, oversized(2048), name, actor=SIRI, case_id="case-2", entry=entry)
    inspect_next_file()
    named_in = run_operation(GetDocument(document_id=file_id), SIRI).named_in
    assert [each.document_id for each in named_in] == [whole_journal()[0].document_id, letter_id]


def test_directly_shielded_letter_is_not_unshielded_with_a_file(file_id: str) -> None:
    shield(receipt_naming("tørr grøft æøå.pdf"))
    shield(file_id)
    lift(file_id)
    assert seen() == [file_id]
