"""The archivist's lists of journal entries across all cases."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.messages import InvalidRequest, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.journals import JournalPage, JournalView
from services.documents.contract.operations import ListJournal, SettleFollowUp
from tests.storage.documents.entries import ARCHIVIST, entered, redacted, sent, shield
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    NUMBER,
    OTHER_UTILITY,
    SIRI,
    consume,
    created,
    received,
    run_operation,
    submitted,
)


def listed(view: JournalView, **more: object) -> list[str]:
    page = run_operation(ListJournal.model_validate({"view": view, **more}), ARCHIVIST)
    return [each.document.title for each in page.items]


def test_each_journal_view_lists_the_right_entries(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(utility(), created(), submitted(), received())
    soon = entered(store, "U", "Åpnes snart")
    late = entered(store, "U", "Åpnes om lenge")
    waits = entered(store, "N", "Ring naboen")
    shield(soon.document_id, ends_on=clock.today() + timedelta(days=9))
    shield(late.document_id, ends_on=clock.today() + timedelta(days=90))
    everything = ["Ring naboen", "Åpnes om lenge", "Åpnes snart", "Kvittering på mottatt sak"]
    assert listed("today") == listed("week") == everything
    today = clock.today()
    tomorrow = today + timedelta(days=1)
    assert listed("period", since=today, until=today) == everything
    assert listed("period") == [*everything, "Innsendt skjema: Rørleggermelding"]
    assert listed("period", since=tomorrow) == []
    assert listed("period", until=today - timedelta(days=1)) == [listed("period")[-1]]
    assert listed("ending") == ["Åpnes snart"]
    assert listed("follow_up") == ["Ring naboen"]
    [entry] = run_operation(ListJournal(view="follow_up"), ARCHIVIST).items
    assert entry.case_number == NUMBER
    assert run_operation(ListJournal(), OTHER_UTILITY) == JournalPage(items=[])

    editor = SIRI.model_copy(update={"roles": frozenset({"editor"})})
    with pytest.raises(RoleMissing):
        run_operation(ListJournal(), editor)
    run_operation(SettleFollowUp(document_id=waits.document_id), SIRI)
    assert listed("follow_up") == []
    monkeypatch.setenv("ENVIRONMENT", "sandbox")
    monkeypatch.setenv("CLOCK_OFFSET", str(timedelta(days=8).total_seconds()))
    assert (listed("today"), listed("week"), listed("ending")) == ([], [], ["Åpnes snart"])


def test_pages_follow_each_other_without_gap_or_repetition(store: ObjectStore) -> None:
    consume(utility(), created(), submitted(), received())
    for title in ("Første", "Andre", "Tredje"):
        entered(store, "N", title)
    views: tuple[JournalView, ...] = ("today", "follow_up")
    for view in views:
        page = run_operation(ListJournal(view=view, limit=1), ARCHIVIST)
        read = [each.document.title for each in page.items]
        while page.next:
            page = run_operation(ListJournal(view=view, limit=1, cursor=page.next), ARCHIVIST)
            read += [each.document.title for each in page.items]
        assert read == listed(view)
    with pytest.raises(InvalidRequest):
        run_operation(ListJournal(cursor="tull"), ARCHIVIST)


def test_redacted_editions_and_unnumbered_documents_are_not_entries(store: ObjectStore) -> None:
    consume(utility(), created(), submitted())
    plan = sent(store, "plan.pdf")
    assert listed("period") == []
    consume(received())
    shield(plan)
    redacted(store, plan)
    assert listed("period") == [
        "Kvittering på mottatt sak",
        "plan",
        "Innsendt skjema: Rørleggermelding",
    ]


def test_ending_shieldings_are_paged_by_their_last_day(store):
    consume(utility(), created(), received())
    for title, days in (("Sist", 9), ("Først", 5)):
        shield(entered(store, "U", title).document_id, ends_on=clock.today() + timedelta(days=days))
    first = run_operation(ListJournal(view="ending", limit=1), ARCHIVIST)
    assert listed("ending", cursor=first.next) == ["Sist"]


def test_a_mistyped_document_number_finds_nothing(store):
    consume(utility(), created(), received())
    assert [len(listed("period", q=f"{NUMBER}-{end}")) for end in ("1", "1x")] == [1, 0]
