"""Registering and listing access requests, and who may do so."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest
from sqlalchemy import select

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.access_requests.store import has_open_request
from services.documents.contract.access_requests import (
    AccessRequestNotFound,
)
from services.documents.contract.errors import DocumentNotFound
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    AnswerAccessRequest,
    DecideDisclosures,
    GetAccessRequest,
    ListAccessRequests,
    ListRequestableDocuments,
    OpenAccessAnswer,
    OpenAccessLetter,
    RegisterAccessRequest,
    UpdateAccessRequest,
)
from services.documents.contract.types import Entry
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.model import AccessRequest, CaseAccess, RequestedDocument
from services.identity.contract.events.practice import PracticeErased
from tests.storage.documents.access_requests.steps import (
    RELEASED,
    answer,
    codes,
    decide,
    register,
)
from tests.storage.documents.entries import (
    ARCHIVIST,
    AUDITOR,
    redacted,
    sent,
)
from tests.storage.documents.journal.test_shielding_scope import shield
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    CASE,
    NOON,
    NUMBER,
    OTHER_UTILITY,
    SIRI,
    SYSTEM,
    consume,
    received,
    run_operation,
    uploaded,
)
from tests.support.inputs import oversized


def test_deadline_is_three_working_days_and_open_requests_are_listed_by_it(
    store: ObjectStore,
) -> None:
    later = register(due_on=clock.today() + timedelta(days=9))
    today = register(due_on=clock.today())
    easter = register(received_on=date(2023, 4, 4))
    done = register()
    answer(done, note="Dokumentet finnes ikke.")

    first = run_operation(ListAccessRequests(limit=2), AUDITOR)
    second = run_operation(ListAccessRequests(limit=2, cursor=first.next or ""), AUDITOR)
    listed = [(each.request_id, each.overdue) for each in first.items + second.items]
    assert (listed, second.next) == ([(easter, True), (today, False), (later, False)], None)
    assert first.items[0].due_on == date(2023, 4, 12)
    [answered] = run_operation(ListAccessRequests(answered=True), AUDITOR).items
    assert (answered.reference, answered.overdue) == (f"INN-{clock.today().year}-4", False)


@pytest.mark.parametrize(
    ("field", "days", "code"),
    [("received_on", 1, "received_in_future"), ("due_on", -1, "due_before_received")],
)
def test_impossible_dates_are_refused(store: ObjectStore, field: str, days: int, code: str) -> None:
    with pytest.raises(InvalidRequest) as refusal:
        register(**{field: clock.today() + timedelta(days=days)})
    assert codes(refusal.value) == [code]


def test_other_roles_and_utilities_are_refused(store: ObjectStore) -> None:
    document_id = sent(store)
    request_id = register(document_id)
    changes: list[Any] = [
        UpdateAccessRequest(request_id=request_id, subject="Noe annet"),
        AddRequestedDocuments(request_id=request_id, document_ids=[document_id]),
        DecideDisclosures(request_id=request_id),
        AnswerAccessRequest(request_id=request_id),
    ]
    reads = [
        each(request_id=request_id)
        for each in (GetAccessRequest, OpenAccessLetter, OpenAccessAnswer)
    ]
    for request in [*changes, RegisterAccessRequest(subject="Alt")]:
        with pytest.raises(RoleMissing):
            run_operation(request, AUDITOR)
    for request in [*reads, ListAccessRequests()]:
        with pytest.raises(RoleMissing):
            run_operation(request, ADMINISTRATOR)
    for request in changes + reads:
        with pytest.raises(AccessRequestNotFound):
            run_operation(request, OTHER_UTILITY)

    assert run_operation(ListAccessRequests(), OTHER_UTILITY).items == []
    with pytest.raises(InvalidRequest):
        run_operation(ListRequestableDocuments(case_number=NUMBER), OTHER_UTILITY)
    theirs = run_operation(RegisterAccessRequest(subject="Alt"), OTHER_UTILITY).request_id
    with pytest.raises(DocumentNotFound):
        run_operation(
            AddRequestedDocuments(request_id=theirs, document_ids=[document_id]), OTHER_UTILITY
        )


def test_only_accepted_entries_can_be_requested(store: ObjectStore) -> None:
    original = sent(store)
    shield(original, "party")
    copy = redacted(store, original)
    unsent = uploaded(store, oversized(2048)).document_id
    inspect_next_file()
    entry = Entry(journal_type="U", title="Ikke kontrollert")
    quarantined = uploaded(store, oversized(2048), actor=SIRI, entry=entry).document_id

    listed = run_operation(ListRequestableDocuments(case_number=NUMBER.lower()), ARCHIVIST).items
    ids = {each.document_id for each in listed}
    assert ids & {original, copy, unsent, quarantined} == {original}
    for other in (copy, unsent, quarantined):
        with pytest.raises(DocumentNotFound):
            register(other)


def test_open_request_holds_its_cases_until_removal_or_answer(store: ObjectStore) -> None:
    def held() -> set[str]:
        with begin(SYSTEM) as work:
            return set(work.session.scalars(select(CaseAccess.case_id).where(has_open_request())))

    other = {"case_id": "case-2", "number": "VA-2023-000124"}
    consume(received().model_copy(update=other))
    second = run_operation(ListRequestableDocuments(case_number=other["number"]), ARCHIVIST).items[
        0
    ]
    first = sent(store)
    assert held() == set()
    request_id = register(first, second.document_id)
    assert held() == {CASE, "case-2"}
    decide(request_id, {first: RELEASED}, removed=[second.document_id])
    assert held() == {CASE}
    answer(request_id)
    assert held() == set()


def test_requests_are_erased_with_a_practice_utility(store: ObjectStore) -> None:
    practice = "ovingsvann-0123456789ab"
    trainee = ARCHIVIST.model_copy(update={"utility": practice})
    consume(received().model_copy(update={"case_id": "case-2"}), utility=practice)
    entry = Entry(journal_type="U", title="Skisse")
    file = uploaded(store, oversized(2048), actor=trainee, case_id="case-2", entry=entry)
    inspect_next_file()
    theirs = run_operation(RegisterAccessRequest(subject="Alt"), trainee).request_id
    run_operation(
        AddRequestedDocuments(request_id=theirs, document_ids=[file.document_id]), trainee
    )
    real = register(sent(store))

    consume(PracticeErased(utility_id=practice), utility=practice)
    with begin(SYSTEM) as work:
        for column in (AccessRequest.id, RequestedDocument.request_id):
            assert work.session.scalars(select(column)).all() == [real]


def test_each_utility_numbers_its_requests_from_one_each_year(store, monkeypatch):
    def reference(year, utility):
        monkeypatch.setattr("services.chassis.clock.now", lambda: NOON.replace(year=year))
        archivist = ARCHIVIST.model_copy(update={"utility": utility})
        return run_operation(RegisterAccessRequest(subject="Alt"), archivist).reference

    first = reference(2023, "utility-1")
    assert reference(2023, "utility-2") == first
    assert reference(2024, "utility-1") == first.replace("2023", "2024")
