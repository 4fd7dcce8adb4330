"""Replies are untrusted input."""

from __future__ import annotations

import pytest

from services.documents.archive.answers import MAX_BYTES, MAX_DETAIL, Answer, read_answer
from services.documents.archive.port import Reply
from tests.support.arkivmelding import Xml, error, needs_schemas, receipt

RECEIPT = "no.ks.fiks.arkiv.v1.arkivering.arkivmelding.opprett.kvittering"
ENTITY = '<!DOCTYPE r [<!ENTITY e "4711">]><r><registreringKvittering/>&e;</r>'


def read(type: str, xml: bytes | None = None) -> Answer:
    answer = read_answer(Reply(type=type, answers="1", message_id=None, xml=xml))
    assert answer is not None
    return answer


@needs_schemas
def test_the_sample_replies_follow_the_schemas() -> None:
    receipts = map(receipt, (1, 1, 1), ("", "mappeFeilet", "registreringFeilet"), strict=True)
    for xml in (*receipts, *map(error, ("serverfeil", "ikkefunnet", "ugyldigforespoersel"))):
        Xml(xml).validate()


def test_a_receipt_has_the_archives_numbers() -> None:
    assert read(RECEIPT, receipt(3)) == Answer(
        kind="receipt", has_entry=True, case_year=2026, case_sequence=4711, entry_number=3
    )


@pytest.mark.parametrize(
    "xml",
    [
        None,
        b"<r>",
        ENTITY.encode(),
        ENTITY.encode("utf-16"),
        b'<?xml version="1.0" encoding="nonsense"?><r><registreringKvittering/></r>',
        b'<?xml version="1.0" encoding="shift_jis"?><r><registreringKvittering/></r>',
        receipt() + b" " * MAX_BYTES,
    ],
    ids=range(7),
)
def test_an_unreadable_receipt_confirms_nothing(xml: bytes | None) -> None:
    assert not read(RECEIPT, xml).has_entry


@pytest.mark.parametrize("number", ["99999999999", "-1", "²", ""])
def test_a_number_that_cannot_be_stored_is_left_out(number: str) -> None:
    assert read(RECEIPT, receipt().replace(b"4711", number.encode())).case_sequence is None


def test_an_error_text_is_one_short_line() -> None:
    xml = error("ugyldigforespoersel", "a\n\u202eb" + "c" * 5000)
    answer = read("no.ks.fik.arkiv.v1.feilmelding.ugyldigforespoersel", xml)
    assert (answer.cause, answer.detail[:4], len(answer.detail)) == ("invalid", "a bc", MAX_DETAIL)


def test_an_expiry_is_not_a_receipt() -> None:
    assert read("no.ks.fiks.kvittering.tidsavbrudd").kind == "expired"
    assert read_answer(Reply("no.ks.fiks.kvittering.ukjent", "1", None, None)) is None
