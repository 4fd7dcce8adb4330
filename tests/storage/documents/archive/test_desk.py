"""The desk's operations, their access rules and their audit entries."""

from __future__ import annotations

from typing import Any

import pytest
from sqlalchemy import select, update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest, Overtaken, RoleMissing
from services.documents.archive.store import delete_for_case
from services.documents.contract.errors import (
    AlreadyFiled,
    CaseUnknown,
    DocumentNotFound,
    NotQueued,
)
from services.documents.contract.operations.archive import (
    ConfirmHandover,
    GetArchiveSettings,
    GetCaseArchive,
    ListHandovers,
    ResendHandover,
    ResendHandovers,
    SetArchiveSettings,
)
from services.documents.model import ArchiveCase, ArchiveEntry, ArchiveReference, ArchiveSettings
from services.documents.settings import documents_settings
from services.identity.contract.events.practice import PracticeErased
from tests.storage.documents.archive.driver import Driver, case_is_confirmed, handover
from tests.storage.documents.entries import ARCHIVIST, AUDITOR
from tests.storage.documents.stories import CASE, SIRI, SYSTEM, audit_log, consume, run_operation
from tests.support.arkivmelding import receipt

PRACTICE = "ovingsvann-0123456789ab"
NEIGHBOUR = ARCHIVIST.model_copy(update={"utility": "utility-2"})
TABLES = (ArchiveCase, ArchiveEntry, ArchiveReference, ArchiveSettings)


def tables_with_rows() -> set[type]:
    with begin(SYSTEM) as work:
        return {table for table in TABLES if work.session.scalars(select(table)).first()}


def refusal(request: Any, actor: Any = ARCHIVIST) -> list[tuple[str, str]]:
    with pytest.raises(InvalidRequest) as raised:
        run_operation(request, actor)
    return [(each.field, each.code) for each in raised.value.errors]


@pytest.mark.usefixtures("driver")
def test_settings_are_versioned_and_audited() -> None:
    before = run_operation(GetArchiveSettings(), AUDITOR)
    assert before.since is None
    saved = run_operation(
        SetArchiveSettings(since=clock.today(), unit="VA", seen=before.version), ARCHIVIST
    )
    assert run_operation(GetArchiveSettings(), ARCHIVIST) == saved
    assert run_operation(GetArchiveSettings(), NEIGHBOUR).since is None
    with pytest.raises(Overtaken):
        run_operation(SetArchiveSettings(seen=before.version), ARCHIVIST)
    assert [each.facts["archive_unit"] for each in audit_log("archive_configured")] == ["VA"]


@pytest.mark.usefixtures("driver")
def test_invalid_settings_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    wrong = SetArchiveSettings(recipient="arkivet", classification_system="K")
    assert refusal(wrong) == [("recipient", "not_an_account_id"), ("class_id", "missing")]
    on = SetArchiveSettings(since=clock.today())
    player = ARCHIVIST.model_copy(update={"utility": PRACTICE})
    assert refusal(on, player) == [("since", "not_in_practice")]
    monkeypatch.setenv("ARCHIVE", "fiks-io")
    documents_settings.cache_clear()
    assert refusal(on) == [("recipient", "missing")]


def test_an_entry_filed_by_hand_gives_the_case_its_folder(driver: Driver) -> None:
    document_id, id = driver.send_new()
    for text, code in (("", "missing"), ("26/9", "not_an_archive_number")):
        wrong = ConfirmHandover(document_id=document_id, archive_number=text)
        assert refusal(wrong) == [("archive_number", code)]
    request = ConfirmHandover(document_id=document_id, archive_number="2025 / 09-2")
    filed = run_operation(request, ARCHIVIST)
    assert (filed.state, filed.archive_number) == ("filed", "2025/9-2")
    assert case_is_confirmed()
    assert [each.facts["archive_number"] for each in audit_log("archive_filed_by_hand")] == [
        "2025/9-2"
    ]
    with pytest.raises(AlreadyFiled):
        run_operation(request, ARCHIVIST)
    driver.reply(id, xml=receipt())
    assert handover() == filed
    driver.add()
    _, xml = driver.take_one()
    assert (xml["mappe"], xml["referanseForelderMappe/saksnummer/sakssekvensnummer"]) == (None, "9")


def test_refused_entries_are_paged_and_all_sent_again(driver: Driver) -> None:
    driver.file_new()
    ids = [driver.add() for _ in range(3)]
    for id in driver.take():
        driver.reply(id, "ugyldigforespoersel")
    first = run_operation(ListHandovers(limit=2), AUDITOR)
    second = run_operation(ListHandovers(limit=2, cursor=first.next or ""), AUDITOR)
    assert [each.document_id for each in first.items + second.items] == ids
    assert (first.counts.refused, first.counts.filed, second.next) == (3, 1, None)
    assert run_operation(ResendHandovers(), NEIGHBOUR).count == 0
    driver.switch_on(archive_part="RETT")
    assert run_operation(ResendHandovers(), ARCHIVIST).count == 3
    assert [xml["arkivdel/kode"] for xml in driver.take().values()] == ["RETT"] * 3


def test_only_the_utilitys_archivists_resolve_hand_overs(driver: Driver) -> None:
    document_id, id = driver.send_new()
    driver.reply(id, "ikkefunnet")
    on_entry = ResendHandover(document_id=document_id), ConfirmHandover(document_id=document_id)
    for command in (*on_entry, ResendHandovers(), SetArchiveSettings()):
        with pytest.raises(RoleMissing):
            run_operation(command, AUDITOR)
    for query in (ListHandovers(), GetArchiveSettings()):
        with pytest.raises(RoleMissing):
            run_operation(query, SIRI)
    for command in on_entry:
        with pytest.raises(DocumentNotFound):
            run_operation(command, NEIGHBOUR)
    with pytest.raises(CaseUnknown):
        run_operation(GetCaseArchive(case_id=CASE), NEIGHBOUR)
    assert run_operation(ListHandovers(), NEIGHBOUR).items == []
    with pytest.raises(NotQueued):
        run_operation(ResendHandover(document_id=driver.add()), ARCHIVIST)
    run_operation(on_entry[0], ARCHIVIST)
    assert len(audit_log("archive_resent")) == 1


def test_disposal_deletes_the_cases_rows(driver: Driver) -> None:
    driver.file_new()
    assert tables_with_rows() == set(TABLES)
    with begin(SYSTEM) as work:
        delete_for_case(work.session, CASE)
    assert tables_with_rows() == {ArchiveSettings}


def test_erasing_a_practice_covers_every_table(driver: Driver) -> None:
    driver.file_new()
    with begin(SYSTEM) as work:
        for table in TABLES:
            work.session.execute(update(table).values(utility=PRACTICE))
    consume(PracticeErased(utility_id=PRACTICE), utility=PRACTICE)
    assert tables_with_rows() == set()
