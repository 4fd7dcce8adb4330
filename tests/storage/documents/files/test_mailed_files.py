"""Emailed files are inspected like uploads, and are private to the sender until submitted."""

from __future__ import annotations

from base64 import b64encode

import pytest

from services.chassis.objects import ObjectStore
from services.documents.contract.operations import GetDocument
from services.documents.contract.parts import PART_SIZE
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.updates.reactions.notify import CaseNotKnownYet
from services.notify.contract.events.answers import FileMailed
from tests.storage.documents.stories import (
    CASE,
    KARI,
    SIRI,
    consume,
    journal,
    received,
    run_operation,
    sent_events,
)
from tests.support.inputs import pdf_fdv_separator


def mailed(document_id: str, filename: str, content: bytes, case_id: str = CASE) -> FileMailed:
    return FileMailed(
        case_id=case_id,
        document_id=document_id,
        sender_id=KARI.user_id,
        sender_name=KARI.name,
        filename=filename,
        content=b64encode(content).decode(),
    )


def test_emailed_file_is_inspected_like_an_upload(store: ObjectStore) -> None:
    del store
    consume(received())
    file, virus = mailed("d1", "fdv.pdf", pdf_fdv_separator()), mailed("d2", "a.exe", b"MZ")
    consume(file, file, virus)
    while inspect_next_file():
        continue
    assert run_operation(GetDocument(document_id="d1"), KARI).state == "accepted"
    assert [each["document_id"] for each in sent_events("document_rejected.v1")] == ["d2"]
    assert "d1" not in [each.document_id for each in journal(SIRI)]
    with pytest.raises(CaseNotKnownYet):
        consume(mailed("d3", "a.pdf", b"%PDF", case_id="unheard"))


@pytest.mark.parametrize("order", [(1, 1, 2), (2, 1, 2)])
def test_a_file_in_parts_is_inspected_once_it_is_whole(
    store: ObjectStore, order: tuple[int, ...]
) -> None:
    del store
    consume(received())
    content = b"Subject: Svar\n\n".ljust(PART_SIZE + 10, b"x")
    for number in order:
        piece = content[(number - 1) * PART_SIZE : number * PART_SIZE]
        place = {"part": number, "size": len(content)}
        consume(mailed("d1", "svar.eml", piece).model_copy(update=place))
    while inspect_next_file():
        continue
    document = run_operation(GetDocument(document_id="d1"), KARI)
    assert (document.state, document.size) == ("accepted", len(content))
