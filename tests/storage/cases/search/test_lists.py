"""Case lists: filters, search, pagination and query counts."""

from __future__ import annotations

import base64
from datetime import timedelta
from itertools import product
from unittest.mock import Mock

import pytest
from sqlalchemy import select, text

from services.cases.contract.operations.drafts import CreateCase, SaveForm, WithdrawCase
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.model import Case
from services.cases.search.sweeps import learn_place_words
from services.cases.store import search, words
from services.cases.store.words import WordShares
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import (
    BERGEN,
    CASEWORKER,
    EDITOR,
    FIRM,
    OTHER_STAFF,
    STRANGER,
    SYSTEM,
)
from tests.storage.cases.statements import counted

pytestmark = pytest.mark.slow


def _found(driver: Driver, q: str) -> list[str]:
    return [row.title for row in driver.request(ListCases(q=q), CASEWORKER).items]


def test_search_finds_number_place_property_title_type_and_firm(driver: Driver) -> None:
    place = {**PROPERTY, "address": "Nygårdsgaten 25B", "gnr": 166, "bnr": 7}
    case = driver.submitted(properties=[place])
    driver.submitted("FORH", actor=STRANGER)
    assert case.number is not None
    for q in (
        case.number,
        case.number.lower(),
        case.number[-6:],
        "25b nygårdsg",
        "nygårdsgaten",
        "gårdsgat",
        "166/7",
        "4601-166/7",
        "rørleggermeldinger",
        "muffe rør",
        "nygardsgaten",
    ):
        rows = driver.request(ListCases(q=q), CASEWORKER).items
        assert [row.case_id for row in rows] == [case.case_id], q
    assert len(driver.request(ListCases(q="storgata"), CASEWORKER).items) == 2
    for orgnr in ("311153056", "311 153 056", "311\N{NO-BREAK SPACE}153\N{NO-BREAK SPACE}056"):
        assert len(driver.request(ListCases(q=orgnr), CASEWORKER).items) == 2, orgnr
    assert driver.request(ListCases(q="100%_"), CASEWORKER).items == []


def test_urgent_cases_are_marked_and_found(driver: Driver) -> None:
    driver.submitted(is_urgent=False)
    urgent = driver.submitted(is_urgent=True, urgent_reason="Kjelleren står under vann")
    rows = driver.request(ListCases(), CASEWORKER).items
    assert {row.case_id for row in rows if row.urgent} == {urgent.case_id}
    assert [row.case_id for row in driver.request(ListCases(urgent=True), CASEWORKER).items] == [
        urgent.case_id
    ]
    assert driver.look(urgent, CASEWORKER).urgent


def test_search_finds_the_client(driver: Driver) -> None:
    """Search follows corrections: a client that the form no longer names is not found."""
    home = driver.submitted(owner_kind="person", owner_name="Åse Grunneier")
    kitchen = driver.submitted(
        "PASL-FETT", business_name="Fisk og Frityr AS", business_orgnr="312124718"
    )
    for q, expected in (
        ("åse grunneier", home),
        ("ase grunn", home),
        ("runneie", home),
        ("frityr", kitchen),
        ("312124718", kitchen),
    ):
        for reader in (CASEWORKER, FIRM):
            found = [row.case_id for row in driver.request(ListCases(q=q), reader).items]
            assert found == [expected.case_id], (q, reader.audience)
        assert driver.request(ListCases(q=q), STRANGER).items == [], q
        assert driver.request(ListCases(q=q), OTHER_STAFF).items == [], q
    draft = driver.draft(owner_kind="person", owner_name="Navn Ombestemt")
    changed = {"owner_name": "Ny Eier"}
    driver.request(SaveForm(case_id=draft.case_id, version=draft.version, values=changed), FIRM)
    assert driver.request(ListCases(q="ombestemt"), FIRM).items == []
    assert len(driver.request(ListCases(q="ny eier"), FIRM).items) == 1


def test_filters_narrow_the_queue(driver: Driver) -> None:
    requested = driver.asked("Mangler kart")
    fresh = driver.submitted("FORH")
    for request, expected in (
        (ListCases(waiting_on="firm"), [requested]),
        (ListCases(waiting_on="utility"), [fresh]),
        (ListCases(waiting_on="nobody"), []),
        (ListCases(status=["information_requested"]), [requested]),
        (ListCases(type="FORH"), [fresh]),
        (ListCases(zone="fordeling", sort="updated"), [requested, fresh]),
        (ListCases(assignee="none"), [fresh]),
        (ListCases(assignee="me"), [requested]),
        (ListCases(assignee=CASEWORKER.user_id), [requested]),
        (ListCases(sort="-submitted"), [fresh, requested]),
    ):
        found = [row.case_id for row in driver.request(request, CASEWORKER).items]
        assert found == [case.case_id for case in expected], request


@pytest.mark.parametrize("sort", ["-updated", "updated", "due", "-submitted"])
def test_pages_hold_every_case_once(driver: Driver, sort: str) -> None:
    every = {driver.request(CreateCase(type="RORM"), FIRM).case_id for _ in range(5)}
    cursor, seen = "", []
    while True:
        page = driver.request(ListCases(limit=2, cursor=cursor, sort=sort), FIRM)
        seen += [row.case_id for row in page.items]
        if page.next is None:
            break
        cursor = page.next
    assert len(seen) == 5
    assert set(seen) == every


def test_firms_list_matches_the_database(driver: Driver) -> None:
    """The list has all of the firm's cases and no others, with `waiting_on` and their dates."""
    driver.draft()
    driver.request(WithdrawCase(case_id=driver.submitted().case_id), FIRM)
    driver.assigned()
    driver.request(CreateCase(type="RORM"), STRANGER)
    with begin(SYSTEM) as work:
        every = work.session.scalars(select(Case).where(Case.firm_id == FIRM.firm_id)).all()
        held = {(c.id, c.status, c.waiting_on, c.due_at, c.expected_by) for c in every}
    rows = driver.request(ListCases(), FIRM).items
    assert {(r.case_id, r.status, r.waiting_on, r.due_at, r.expected_by) for r in rows} == held
    assert {r.status for r in rows} == {"draft", "withdrawn", "in_progress"}


def test_invalid_cursor_is_refused(driver: Driver) -> None:
    foreign = base64.urlsafe_b64encode(b'["due", "2026-01-01T00:00:00+00:00", "x"]').decode()
    for cursor in ("???", "aGVp", foreign):
        refusal = driver.refused(ListCases(cursor=cursor), FIRM)
        assert (refusal.code, refusal.errors[0].field) == ("InvalidRequest", "cursor")


def test_due_sort_puts_cases_without_a_deadline_last(driver: Driver) -> None:
    done = driver.submitted()
    slow, quick = driver.submitted("PASL-FETT"), driver.submitted("RORM")
    driver.request(WithdrawCase(case_id=done.case_id), FIRM)
    rows = driver.request(ListCases(sort="due"), CASEWORKER).items
    assert [row.case_id for row in rows] == [quick.case_id, slow.case_id, done.case_id]


def test_deadline_filter_accepts_overdue_a_period_or_a_date(driver: Driver) -> None:
    requested = driver.asked(due_on=clock.today() + timedelta(days=5))
    slow = driver.submitted("PASL-FETT")
    for due, expected in (
        ("overdue", []),
        ("week", [requested]),
        ((clock.today() + timedelta(days=4)).isoformat(), []),
        ((clock.today() + timedelta(days=365)).isoformat(), [requested, slow]),
    ):
        rows = driver.request(ListCases(due=due, sort="due"), CASEWORKER).items
        assert [row.case_id for row in rows] == [case.case_id for case in expected], due
    driver.later(days=6)
    driver.asked(due_on=clock.today() + timedelta(days=8))
    rows = driver.request(ListCases(due="week"), CASEWORKER).items
    assert [row.case_id for row in rows] == [requested.case_id], "eight days are more than a week"
    rows = driver.request(ListCases(due="overdue"), CASEWORKER).items
    assert [row.case_id for row in rows] == [requested.case_id]
    assert driver.refused(ListCases(due="2026-02-30"), FIRM).errors[0].field == "due"


def test_search_results_do_not_depend_on_the_query_strategy(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The query strategy affects only the cost of a search, not the results or their order."""
    sent = []
    for address in ("Aveien 7", "Bveien 7", "Aveien 8", "Aveien 7"):
        sent.append(driver.submitted(properties=[{**PROPERTY, "address": address}]).case_id)
        driver.later(days=150)
    searches = {"aveien": [0, 2, 3], "veie": [0, 1, 2, 3], "aveien 7": [0, 3]}
    ways = ((-1, 9, 9), (-1, 2, 0), (1, 0, 9), (1, 0, 0))
    for (frequent, first, few), (q, expected) in product(ways, searches.items()):
        for name, value in (("FREQUENT", frequent), ("FIRST", first), ("MAX_ID_LOOKUPS", few)):
            monkeypatch.setattr(search, name, value)
        oldest = [sent[number] for number in expected]
        newest = oldest[::-1]
        orders = {"updated": oldest, "-updated": newest, "-submitted": newest, "due": oldest}
        for (sort, ids), actor in product(orders.items(), (CASEWORKER, FIRM)):
            for zone in ("", "fordeling"):
                found = _paged(driver, ListCases(q=q, sort=sort, zone=zone, limit=2), actor)
                assert found == ids, (q, sort, zone, actor.audience, frequent, first, few)


def _paged(driver: Driver, wanted: ListCases, actor: Actor) -> list[str]:
    """Return the case ids from all pages of the list."""
    page = driver.request(wanted, actor)
    found = [row.case_id for row in page.items]
    if page.next is None:
        return found
    return found + _paged(driver, wanted.model_copy(update={"cursor": page.next}), actor)


def test_very_common_word_is_also_searched_for(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    places = [{**PROPERTY, "address": address} for address in ("Aveien 7", "Bveien 7", "Aveien 8")]
    cases = [driver.submitted(properties=[place]).case_id for place in places]
    searches = {"aveien 7": [0], "aveien og": [2, 0], "7 og": [1, 0]}
    for common, (q, numbers) in product(("aveien", "7", "og"), searches.items()):
        shares = [float(word == common) for word in q.split()]
        monkeypatch.setattr(words.shares, "of", Mock(return_value=shares))
        for actor in (CASEWORKER, FIRM):
            found = [row.case_id for row in driver.request(ListCases(q=q), actor).items]
            assert found == [cases[number] for number in numbers], (q, common, actor.audience)


def test_word_frequency_is_derived_from_the_cases(driver: Driver) -> None:
    for address in ("Aveien 7", "Åveien 8"):
        driver.submitted(properties=[{**PROPERTY, "address": address}])
    with begin(SYSTEM) as work:
        work.session.execute(text('ANALYZE "case"'))
        known = WordShares()
        assert known.of(work.session, ["aveien", "7", "bveien"]) == [1, 0.5, 0]
        assert known.of(work.session, ["veie"]) == [1]
        assert known.of(work.session, [PROPERTY["kommunenr"]]) == [1], "every property begins so"


def test_lists_exclude_foreign_cases(driver: Driver) -> None:
    driver.submitted()
    everyone = {"stranger": STRANGER, "other": OTHER_STAFF, "editor": EDITOR}
    for who, actor in everyone.items():
        assert driver.request(ListCases(), actor).items == [], who
    nowhere = CASEWORKER.model_copy(update={"utility": ""})
    assert driver.request(ListCases(), nowhere).items == []
    assert driver.request(ListCases(), CASEWORKER.model_copy(update={"utility": BERGEN})).items


def test_list_search_and_case_page_use_a_bounded_number_of_sql_statements(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = driver.asked("Mangler kart", "Mangler mål")
    driver.submitted()
    with counted() as ran:
        assert len(driver.request(ListCases(), CASEWORKER).items) == 2
    assert len(ran) == 3, ran
    rare, common = 0.0, 1.0
    searches = [("storgata", rare, 6), ("164/123", rare, 5), ("storgata", common, 6)]
    for q, share, statements in searches:
        monkeypatch.setattr(words.shares, "of", Mock(return_value=[share]))
        with counted() as ran:
            assert len(driver.request(ListCases(q=q), CASEWORKER).items) == 2
        assert len(ran) == statements, (q, share, ran)
    with counted() as ran:
        driver.request(GetCase(case_id=case.case_id), FIRM)
    assert len(ran) <= 8, ran


def test_search_matches_form_answers_and_quotes_the_match(driver: Driver) -> None:
    wrote = "Det siver fra anboringen av kopper, bestilt som Ordre 4471."
    case = driver.submitted("FORH", description=wrote)
    driver.submitted()
    for q in ("sive", "kopper", "anboring", "ordre 4471", "4471"):
        (row,) = driver.request(ListCases(q=q), CASEWORKER).items
        assert row.case_id == case.case_id, q
        assert "kopper" in row.found_in, q


def test_a_case_number_is_found_by_its_tail_and_without_zeros_or_hyphens(driver: Driver) -> None:
    case = driver.submitted()
    assert case.number is not None
    _, year, tail = case.number.split("-")
    for q in (
        str(int(tail)),
        f"VA-{year}-{int(tail)}",
        f"va{year}{tail}",
        f"va {year} {int(tail)}",
    ):
        assert case.case_id in [
            row.case_id for row in driver.request(ListCases(q=q), CASEWORKER).items
        ], q


def test_search_tolerates_a_misspelt_street(driver: Driver) -> None:
    place = {**PROPERTY, "address": "Eksempelveien 14"}
    case = driver.submitted(properties=[place])
    driver.later(hours=23)  # the task catches up after an outage
    with begin(SYSTEM) as work:
        assert learn_place_words(work) > 0
        assert learn_place_words(work) == 0
    for q in ("eksempelvein 14", "Eksempelveien 14, 5003 Fjordby"):
        found = driver.request(ListCases(q=q), CASEWORKER)
        assert [row.case_id for row in found.items] == [case.case_id]
        assert found.searched_for == "eksempelveien 14"
    nothing = driver.request(ListCases(q="zzzzzz"), CASEWORKER)
    assert (nothing.items, nothing.searched_for) == ([], "")
    misspelt = driver.submitted(properties=[{**PROPERTY, "address": "Eksempelvein 14"}])
    found = driver.request(ListCases(q="eksempelvein 14"), CASEWORKER)
    assert ([row.case_id for row in found.items], found.searched_for) == ([misspelt.case_id], "")


def test_search_finds_the_contact_and_words_of_the_types_name(driver: Driver) -> None:
    case = driver.submitted("PASL-FETT", business_name="Fisk og Frityr AS")
    for q in (FIRM.name, "påslipp fett"):
        assert case.case_id in [
            row.case_id for row in driver.request(ListCases(q=q), CASEWORKER).items
        ], q


def test_two_letters_match_only_the_start_of_a_word(driver: Driver) -> None:
    driver.submitted(properties=[{**PROPERTY, "address": "Schweigaards gate 1"}])
    assert [len(driver.request(ListCases(q=q), FIRM).items) for q in ("sc", "hw", "hweig")] == [
        1,
        0,
        1,
    ]
