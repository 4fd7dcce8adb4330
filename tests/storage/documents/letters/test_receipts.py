"""A receipt is entered in the journal with its event; its PDF is rendered on demand."""

from __future__ import annotations

import os
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from sqlalchemy import select, update

from services.chassis.db.transaction import begin
from services.chassis.objects import NoSuchObject, ObjectStore
from services.documents.contract.errors import DocumentNotFound
from services.documents.contract.operations import GetDocument, OpenContent
from services.documents.contract.types import DocumentView, OpenDocument
from services.documents.inspector.write_letters import (
    typeset_next_receipt,
    typeset_receipts_when_idle,
    write_next_letter,
)
from services.documents.letters import issuing
from services.documents.model import Document
from services.identity.contract.events.firms import FirmRegistered
from tests.storage.cases.statements import counted
from tests.storage.documents.entries import shield
from tests.storage.documents.letters.test_letters import FIRM, text_of, utility
from tests.storage.documents.stories import (
    KARI,
    SIRI,
    SYSTEM,
    consume,
    created,
    decision_recorded,
    journal,
    published_types,
    received,
    run_operation,
    submitted,
)


@pytest.fixture(autouse=True)
def receipt(store: ObjectStore) -> DocumentView:
    """A receipt that has not been opened yet."""
    del store
    consume(utility(), created(), submitted(), received())
    [entered] = journal()
    return entered


def opened(document: DocumentView) -> OpenDocument:
    return run_operation(OpenContent(document_id=document.document_id))


def discard_pdf() -> None:
    """Clear the PDF's hash and size, as after a crash before the commit."""
    with begin(SYSTEM) as work:
        work.session.execute(update(Document).values(sha256=None, size=0))


def test_receiving_a_case_uses_a_bounded_number_of_sql_statements() -> None:
    another = received().model_copy(update={"case_id": "case-2", "document_ids": []})
    with counted() as receiving:
        consume(another)
    assert published_types() == ["receipt_issued.v1"] * 2
    assert len(receiving) <= 8, receiving


def test_pdf_is_rendered_on_first_open(store: ObjectStore, receipt: DocumentView) -> None:
    assert (receipt.state, receipt.size, receipt.sha256) == ("accepted", 0, "")
    content = opened(receipt)
    pdf = b"".join(store.get(content.key))
    assert pdf.startswith(b"%PDF-")
    [known] = journal()
    assert (known.size, known.sha256) == (len(pdf), content.sha256)
    assert opened(receipt) == content
    assert published_types() == ["receipt_issued.v1"]


def test_receipt_never_refers_to_content_erased_while_being_stored(
    store: ObjectStore, receipt: DocumentView, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as erasing:
        erasing.setattr(type(store), "put", lambda *_: None)
        with pytest.raises(NoSuchObject):
            typeset_next_receipt()
    assert journal()[0].sha256 == ""
    assert store.head(opened(receipt).key)


def test_letter_is_not_entered_if_its_content_was_erased_while_being_stored(
    store: ObjectStore, receipt: DocumentView, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(decision_recorded())
    monkeypatch.setattr(type(store), "put", lambda *_: None)
    with pytest.raises(NoSuchObject):
        write_next_letter()
    assert (journal(), published_types()) == ([receipt], ["receipt_issued.v1"])


def test_rendering_again_gives_the_same_bytes(receipt: DocumentView) -> None:
    first = opened(receipt)
    discard_pdf()
    assert typeset_next_receipt() == 1
    assert opened(receipt) == first


def test_concurrent_opens_render_the_pdf_once(
    receipt: DocumentView, monkeypatch: pytest.MonkeyPatch
) -> None:
    together, made, typeset = threading.Barrier(4), [], issuing.typeset

    def counted(sheet: dict[str, Any]) -> bytes:
        made.append(sheet)
        return typeset(sheet)

    def open_together(_: int) -> OpenDocument:
        together.wait()
        return opened(receipt)

    monkeypatch.setattr(issuing, "typeset", counted)
    with ThreadPoolExecutor(4) as readers:
        contents = list(readers.map(open_together, range(4)))
    assert len(made) == 1
    assert contents == [contents[0]] * 4


def test_receipt_content_is_fixed_at_the_time_of_the_event(
    store: ObjectStore, receipt: DocumentView
) -> None:
    renamed = utility("Ny kommune").model_copy(update={"short_name": "Ny"})
    consume(renamed, FirmRegistered(**FIRM, municipality="Bergen", language="en", revision=9))
    text = text_of(store, receipt.document_id)
    assert "Eksempel kommune" in text
    assert "Kvittering på mottatt sak" in text


def test_unopened_receipts_are_rendered_when_the_machine_is_idle(
    receipt: DocumentView, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "getloadavg", lambda: (99.0, 99.0, 99.0))
    assert typeset_receipts_when_idle() == 0
    monkeypatch.setattr(os, "getloadavg", lambda: (0.0, 0.0, 0.0))
    assert [typeset_receipts_when_idle() for _ in range(3)] == [1, 1, 0], "with the application"
    made = run_operation(GetDocument(document_id=receipt.document_id))
    assert made.size > 0
    assert opened(receipt).sha256 == made.sha256


def test_receipt_can_be_shielded(receipt: DocumentView) -> None:
    shield(receipt.document_id)
    assert journal(KARI) == []
    with pytest.raises(DocumentNotFound):
        opened(receipt)
    with begin(SYSTEM) as work:
        assert work.session.scalars(select(Document.sha256)).all() == [None, None], (
            "nothing was made"
        )
    assert run_operation(OpenContent(document_id=receipt.document_id), SIRI).size > 0
