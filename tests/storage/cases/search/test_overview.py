"""The overview page, unread changes, saved views and list export."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.drafts import CreateCase
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.overview import (
    DropView,
    ExportCases,
    GetOverview,
    ListViews,
    MarkCaseSeen,
    SaveView,
)
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    ListInvitations,
    TakeContact,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.overview import CaseFilters
from services.cases.search.store import overview as store
from services.cases.search.store import saved_views
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import PRO, invited, joined, know
from tests.storage.cases.people import (
    CASEWORKER,
    COLLEAGUE,
    ELSEWHERE,
    FIRM,
    OTHER_STAFF,
    STRANGER,
)
from tests.storage.cases.statements import counted


def test_overview_counts_waiting_cases_and_shows_the_next_deadline(driver: Driver) -> None:
    requested = driver.asked("Mangler kart")
    driver.submitted()
    driver.request(CreateCase(type="RORM"), FIRM)
    driver.submitted("FORH", actor=STRANGER)
    seen = driver.request(GetOverview(), FIRM)
    assert (seen.ours, seen.theirs, seen.drafts) == (1, 1, 1)
    assert [row.case_id for row in seen.next] == [requested.case_id]
    assert driver.request(GetOverview(), STRANGER).theirs == 1
    assert driver.request(GetOverview(), ELSEWHERE).theirs == 0


def test_overview_counts_invitations_and_shared_cases(driver: Driver) -> None:
    requested, read = driver.asked("Mangler kart"), driver.asked("Mangler kart")
    know(driver)
    invited(driver, requested)
    seen = driver.request(GetOverview(), PRO)
    assert (seen.invitations, seen.shared) == (1, 0)
    (invitation,) = driver.request(ListInvitations(), PRO).items
    driver.request(AnswerInvitation(party_id=invitation.party_id, accept=True), PRO)
    assert driver.request(GetOverview(), PRO).shared == 0, "who may only read has nothing to answer"
    joined(driver, read, "contribute")
    seen = driver.request(GetOverview(), PRO)
    assert (seen.invitations, seen.shared, seen.ours) == (0, 1, 0)


def test_overview_counts_are_capped(driver: Driver, monkeypatch: pytest.MonkeyPatch) -> None:
    for _ in range(3):
        driver.request(CreateCase(type="RORM"), FIRM)
    assert driver.request(GetOverview(), FIRM).drafts == 3
    monkeypatch.setattr(store, "MAX_COUNT", 2)
    monkeypatch.setattr(store, "_counts", store._counts.__wrapped__)  # the cached SQL has the cap
    assert driver.request(GetOverview(), FIRM).drafts == 2


def test_other_sides_changes_are_unread_until_the_case_is_viewed(driver: Driver) -> None:
    case = driver.submitted()
    assert not driver.request(ListCases(), FIRM).items[0].news, "one's own sending is no news"
    assert driver.request(ListCases(), CASEWORKER).items[0].news
    driver.request(MarkCaseSeen(case_id=case.case_id), CASEWORKER)
    assert not driver.request(ListCases(), CASEWORKER).items[0].news
    driver.later(minutes=1)
    driver.request(AssignCase(case_id=case.case_id), CASEWORKER)
    assert driver.request(ListCases(), FIRM).items[0].news
    assert driver.request(GetOverview(), FIRM).unread == 1
    driver.later(minutes=1)
    driver.request(MarkCaseSeen(case_id=case.case_id), FIRM)
    assert driver.request(GetOverview(), FIRM).unread == 0
    assert driver.request(GetOverview(), COLLEAGUE).unread == 1, "each has their own"
    assert driver.request(GetOverview(), STRANGER).unread == 0
    driver.later(days=31)
    driver.request(TakeContact(case_id=case.case_id), COLLEAGUE)
    assert driver.request(GetOverview(), COLLEAGUE).unread == 0, "after 30 days it is no news"
    assert driver.refused(MarkCaseSeen(case_id=case.case_id), STRANGER).code == "CaseNotFound"


def test_overview_uses_three_sql_statements_for_any_number_of_cases(driver: Driver) -> None:
    driver.asked("Mangler kart")
    with counted() as few:
        driver.request(GetOverview(), FIRM)
    for _ in range(4):
        driver.asked("Mangler kart")
    with counted() as more:
        assert driver.request(GetOverview(), FIRM).ours == 5
    assert len(few) == len(more) == 3


def test_export_matches_the_list(driver: Driver) -> None:
    for _ in range(3):
        driver.submitted()
    driver.submitted("FORH", actor=STRANGER)
    first = driver.request(ExportCases(limit=2), FIRM)
    assert first.next is not None
    rest = driver.request(ExportCases(limit=2, cursor=first.next), FIRM)
    listed = [row.case_id for row in driver.request(ListCases(), FIRM).items]
    assert [row.case_id for row in (*first.items, *rest.items)] == listed
    assert driver.request(ExportCases(), OTHER_STAFF).items == []


def test_saved_view_is_private_and_replaced_by_name(driver: Driver) -> None:
    filters = CaseFilters(status=["received"], due="week")
    kept = driver.request(SaveView(name="Denne uka", filters=filters), FIRM)
    again = driver.request(SaveView(name="Denne uka", filters=CaseFilters(q="kum")), FIRM)
    assert again.view_id == kept.view_id
    assert [view.filters.q for view in driver.request(ListViews(), FIRM).items] == ["kum"]
    for other in (COLLEAGUE, ELSEWHERE, CASEWORKER):
        assert driver.request(ListViews(), other).items == []
        assert driver.refused(DropView(view_id=kept.view_id), other).code == "ViewNotFound"
    second = driver.request(SaveView(name="Neste uke", filters=filters), FIRM)
    driver.request(DropView(view_id=kept.view_id), FIRM)
    assert driver.request(ListViews(), FIRM).items == [second]


def test_saved_views_are_limited(driver: Driver) -> None:
    for number in range(saved_views.MAX_VIEWS):
        driver.request(SaveView(name=f"Utvalg {number}", filters=CaseFilters()), FIRM)
    refusal = driver.refused(SaveView(name="Ett til", filters=CaseFilters()), FIRM)
    assert (refusal.code, refusal.facts) == ("TooManyViews", {"most": saved_views.MAX_VIEWS})


def test_a_change_is_unread_for_30_days_unless_that_user_has_opened_that_case_since(
    driver: Driver,
) -> None:
    case, other = driver.submitted(), driver.assigned()
    driver.request(MarkCaseSeen(case_id=case.case_id), FIRM)
    driver.request(AssignCase(case_id=case.case_id), CASEWORKER)
    driver.request(MarkCaseSeen(case_id=case.case_id), COLLEAGUE)
    driver.request(MarkCaseSeen(case_id=other.case_id), FIRM)
    assert [row.case_id for row in driver.request(ListCases(), FIRM).items if row.news] == [
        case.case_id
    ]
    for days, unread in ((29, 1), (2, 0)):
        driver.later(days=days)
        assert driver.request(GetOverview(), FIRM).unread == unread
