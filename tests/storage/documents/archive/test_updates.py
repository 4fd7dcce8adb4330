"""Changes to a filed entry follow it to the archive, or appear on the desk."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.documents.contract.errors import NotSendable
from services.documents.contract.operations.archive import (
    ConfirmHandover,
    ResendHandover,
    ResendHandovers,
)
from services.documents.contract.operations.journal import CorrectEntry
from services.documents.journal.locked_document import LockedDocument
from tests.storage.documents.archive.driver import Driver, case_is_confirmed, handover, listed
from tests.storage.documents.entries import ARCHIVIST, lift, shield
from tests.storage.documents.stories import SIRI, run_operation
from tests.support.arkivmelding import receipt


def test_shielding_and_lifting_are_sent_as_updates(driver: Driver) -> None:
    document_id = driver.file_new()
    shield(document_id)
    assert not case_is_confirmed(), "even before the update is queued"
    id, xml = driver.take_one()
    assert xml["referanseTilRegistrering/referanseEksternNoekkel/noekkel"] == document_id
    assert (xml["tilgangsrestriksjon/kode"], xml["offentligTittel"]) == ("UO", "Avskjermet")
    assert handover().is_update
    lift(document_id)
    driver.reply(id)
    assert not case_is_confirmed(), "the receipt is for the earlier change"
    second, xml = driver.take_one()
    assert (xml["skjermingOppdateringer/slett"], xml["offentligTittel"]) == ("true", xml["tittel"])
    driver.reply(id)
    assert not case_is_confirmed()
    driver.reply(second)
    assert case_is_confirmed()


def test_a_correction_is_sent_as_an_update(driver: Driver) -> None:
    document_id = driver.file_new()
    changes = {"title": "Rett tittel", "correspondent": "Kari Nabo", "dated_on": "2023-01-02"}
    run_operation(CorrectEntry(document_id=document_id, reason="Feilskrevet", **changes), ARCHIVIST)
    _, xml = driver.take_one()
    sent = xml["tittel"], xml["korrespondansepartNavn"], xml["dokumentetsDato"]
    assert sent == tuple(changes.values())


def test_a_change_between_two_copies_of_a_message_is_not_lost(driver: Driver) -> None:
    document_id, id = driver.send_new()
    shield(document_id)
    driver.wait(hours=2)
    again, xml = driver.take_one()
    assert (again, xml["registrering/offentligTittel"]) == (id, "Avskjermet")
    driver.reply(id, xml=receipt())  # perhaps for the first copy
    assert driver.take_one()[1].name == "arkivmeldingOppdatering"


def test_an_entry_shielded_before_it_is_sent_needs_no_update(driver: Driver) -> None:
    shield(driver.add())
    driver.switch_on()
    id, xml = driver.take_one()
    driver.reply(id, xml=receipt())
    assert xml["skjerming/tilgangsrestriksjon/kode"] == "UO"
    assert (driver.take(), case_is_confirmed()) == ({}, True)


def test_removing_an_end_date_is_left_to_a_person(driver: Driver) -> None:
    document_id = driver.file_new()
    for ends_on in (clock.today() + timedelta(days=9), None):
        assert listed() == []
        shield(document_id, ends_on=ends_on)
        driver.reply(driver.take_one()[0])
    assert (listed(), case_is_confirmed()) == ([("refused", "end_date_removed")], False)
    with pytest.raises(NotSendable):
        run_operation(ResendHandover(document_id=document_id), ARCHIVIST)
    assert run_operation(ResendHandovers(), ARCHIVIST).count == 0
    run_operation(ConfirmHandover(document_id=document_id), ARCHIVIST)
    assert (driver.take(), case_is_confirmed(), handover().filed_by) == ({}, True, "")


def test_a_change_to_an_entry_filed_by_hand_is_left_to_a_person(driver: Driver) -> None:
    document_id, _ = driver.send_new()
    run_operation(ConfirmHandover(document_id=document_id, archive_number="2026/9"), ARCHIVIST)
    shield(document_id)
    assert (driver.take(), listed()) == ({}, [("refused", "changed_after_manual")])
    run_operation(ConfirmHandover(document_id=document_id), ARCHIVIST)
    assert (driver.take(), listed(), case_is_confirmed()) == ({}, [], True)


def test_a_virus_found_after_filing_is_listed(driver: Driver) -> None:
    document_id = driver.file_new()
    with begin(SIRI) as work:
        LockedDocument.load(work, document_id).withdraw("Test-Signature")
    assert (driver.take(), listed()) == ({}, [("refused", "withdrawn")])
    assert not case_is_confirmed()
