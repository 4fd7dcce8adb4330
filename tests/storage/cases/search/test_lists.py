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
from tests.storage.cases.desk import Desk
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


def _found(desk: Desk, q: str) -> list[str]:
    return [row.title for row in desk.ask(ListCases(q=q), CASEWORKER).items]


def test_search_finds_number_place_property_title_type_and_firm(desk: Desk) -> None:
    place = {**PROPERTY, "address": "Nygårdsgaten 25B", "gnr": 166, "bnr": 7}
    case = desk.submitted(properties=[place])
    desk.submitted("FORH", actor=STRANGER)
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
        rows = desk.ask(ListCases(q=q), CASEWORKER).items
        assert [row.case_id for row in rows] == [case.case_id], q
    assert len(desk.ask(ListCases(q="storgata"), CASEWORKER).items) == 2
    for orgnr in ("311153056", "311 153 056", "311\N{NO-BREAK SPACE}153\N{NO-BREAK SPACE}056"):
        assert len(desk.ask(ListCases(q=orgnr), CASEWORKER).items) == 2, orgnr
    assert desk.ask(ListCases(q="100%_"), CASEWORKER).items == []


def test_urgent_cases_are_marked_and_found(desk: Desk) -> None:
    desk.submitted(is_urgent=False)
    urgent = desk.submitted(is_urgent=True, urgent_reason="Kjelleren står under vann")
    rows = desk.ask(ListCases(), CASEWORKER).items
    assert {row.case_id for row in rows if row.urgent} == {urgent.case_id}
    assert [row.case_id for row in desk.ask(ListCases(urgent=True), CASEWORKER).items] == [
        urgent.case_id
    ]
    assert desk.look(urgent, CASEWORKER).urgent


def test_search_finds_the_client(desk: Desk) -> None:
    """Search follows corrections: a client that the form no longer names is not found."""
    home = desk.submitted(owner_kind="person", owner_name="Åse Grunneier")
    kitchen = desk.submitted(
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
            found = [row.case_id for row in desk.ask(ListCases(q=q), reader).items]
            assert found == [expected.case_id], (q, reader.audience)
        assert desk.ask(ListCases(q=q), STRANGER).items == [], q
        assert desk.ask(ListCases(q=q), OTHER_STAFF).items == [], q
    draft = desk.draft(owner_kind="person", owner_name="Navn Ombestemt")
    changed = {"owner_name": "Ny Eier"}
    desk.ask(SaveForm(case_id=draft.case_id, version=draft.version, values=changed), FIRM)
    assert desk.ask(ListCases(q="ombestemt"), FIRM).items == []
    assert len(desk.ask(ListCases(q="ny eier"), FIRM).items) == 1


def test_filters_narrow_the_queue(desk: Desk) -> None:
    asked = desk.asked("Mangler kart")
    fresh = desk.submitted("FORH")
    for request, expected in (
        (ListCases(waiting_on="firm"), [asked]),
        (ListCases(waiting_on="utility"), [fresh]),
        (ListCases(waiting_on="nobody"), []),
        (ListCases(status=["information_requested"]), [asked]),
        (ListCases(type="FORH"), [fresh]),
        (ListCases(zone="fordeling", sort="updated"), [asked, fresh]),
        (ListCases(assignee="none"), [fresh]),
        (ListCases(assignee="me"), [asked]),
        (ListCases(assignee=CASEWORKER.user_id), [asked]),
        (ListCases(sort="-submitted"), [fresh, asked]),
    ):
        found = [row.case_id for row in desk.ask(request, CASEWORKER).items]
        assert found == [case.case_id for case in expected], request


@pytest.mark.parametrize("sort", ["-updated", "updated", "due", "-submitted"])
def test_pages_hold_every_case_once(desk: Desk, sort: str) -> None:
    every = {desk.ask(CreateCase(type="RORM"), FIRM).case_id for _ in range(5)}
    cursor, seen = "", []
    while True:
        page = desk.ask(ListCases(limit=2, cursor=cursor, sort=sort), FIRM)
        seen += [row.case_id for row in page.items]
        if page.next is None:
            break
        cursor = page.next
    assert len(seen) == 5
    assert set(seen) == every


def test_firms_list_matches_the_database(desk: Desk) -> None:
    """The list has all of the firm's cases and no others, with `waiting_on` and their dates."""
    desk.draft()
    desk.ask(WithdrawCase(case_id=desk.submitted().case_id), FIRM)
    desk.assigned()
    desk.ask(CreateCase(type="RORM"), STRANGER)
    with begin(SYSTEM) as work:
        every = work.session.scalars(select(Case).where(Case.firm_id == FIRM.firm_id)).all()
        held = {(c.id, c.status, c.waiting_on, c.due_at, c.expected_by) for c in every}
    rows = desk.ask(ListCases(), FIRM).items
    assert {(r.case_id, r.status, r.waiting_on, r.due_at, r.expected_by) for r in rows} == held
    assert {r.status for r in rows} == {"draft", "withdrawn", "in_progress"}


def test_invalid_cursor_is_refused(desk: Desk) -> None:
    foreign = base64.urlsafe_b64encode(b'["due", "2026-01-01T00:00:00+00:00", "x"]').decode()
    for cursor in ("???", "aGVp", foreign):
        refusal = desk.refused(ListCases(cursor=cursor), FIRM)
        assert (refusal.code, refusal.errors[0].field) == ("InvalidRequest", "cursor")


def test_due_sort_puts_cases_without_a_deadline_last(desk: Desk) -> None:
    done = desk.submitted()
    slow, quick = desk.submitted("PASL-FETT"), desk.submitted("RORM")
    desk.ask(WithdrawCase(case_id=done.case_id), FIRM)
    rows = desk.ask(ListCases(sort="due"), CASEWORKER).items
    assert [row.case_id for row in rows] == [quick.case_id, slow.case_id, done.case_id]


def test_deadline_filter_accepts_overdue_a_period_or_a_date(desk: Desk) -> None:
    asked = desk.asked(due_on=clock.today() + timedelta(days=5))
    slow = desk.submitted("PASL-FETT")
    for due, expected in (
        ("overdue", []),
        ("week", [asked]),
        ((clock.today() + timedelta(days=4)).isoformat(), []),
        ((clock.today() + timedelta(days=365)).isoformat(), [asked, slow]),
    ):
        rows = desk.ask(ListCases(due=due, sort="due"), CASEWORKER).items
        assert [row.case_id for row in rows] == [case.case_id for case in expected], due
    desk.later(days=6)
    desk.asked(due_on=clock.today() + timedelta(days=8))
    rows = desk.ask(ListCases(due="week"), CASEWORKER).items
    assert [row.case_id for row in rows] == [asked.case_id], "eight days are more than a week"
    rows = desk.ask(ListCases(due="overdue"), CASEWORKER).items
    assert [row.case_id for row in rows] == [asked.case_id]
    assert desk.refused(ListCases(due="2026-02-30"), FIRM).errors[0].field == "due"


def test_search_results_do_not_depend_on_the_query_strategy(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The query strategy affects only the cost of a search, not the results or their order."""
    sent = []
    for address in ("Aveien 7", "Bveien 7", "Aveien 8", "Aveien 7"):
        sent.append(desk.submitted(properties=[{**PROPERTY, "address": address}]).case_id)
        desk.later(days=150)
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
                found = _paged(desk, ListCases(q=q, sort=sort, zone=zone, limit=2), actor)
                assert found == ids, (q, sort, zone, actor.audience, frequent, first, few)


def _paged(desk: Desk, wanted: ListCases, actor: Actor) -> list[str]:
    """Return the case ids from all pages of the list."""
    page = desk.ask(wanted, actor)
    found = [row.case_id for row in page.items]
    if page.next is None:
        return found
    return found + _paged(desk, wanted.model_copy(update={"cursor": page.next}), actor)


def test_very_common_word_is_also_searched_for(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    places = [{**PROPERTY, "address": address} for address in ("Aveien 7", "Bveien 7", "Aveien 8")]
    cases = [desk.submitted(properties=[place]).case_id for place in places]
    searches = {"aveien 7": [0], "aveien og": [2, 0], "7 og": [1, 0]}
    for common, (q, numbers) in product(("aveien", "7", "og"), searches.items()):
        shares = [float(word == common) for word in q.split()]
        monkeypatch.setattr(words.shares, "of", Mock(return_value=shares))
        for actor in (CASEWORKER, FIRM):
            found = [row.case_id for row in desk.ask(ListCases(q=q), actor).items]
            assert found == [cases[number] for number in numbers], (q, common, actor.audience)


def test_word_frequency_is_derived_from_the_cases(desk: Desk) -> None:
    for address in ("Aveien 7", "Åveien 8"):
        desk.submitted(properties=[{**PROPERTY, "address": address}])
    with begin(SYSTEM) as work:
        work.session.execute(text('ANALYZE "case"'))
        known = WordShares()
        assert known.of(work.session, ["aveien", "7", "bveien"]) == [1, 0.5, 0]
        assert known.of(work.session, ["veie"]) == [1]
        assert known.of(work.session, [PROPERTY["kommunenr"]]) == [1], "every property begins so"


def test_lists_exclude_foreign_cases(desk: Desk) -> None:
    desk.submitted()
    everyone = {"public": None, "stranger": STRANGER, "other": OTHER_STAFF, "editor": EDITOR}
    for who, actor in everyone.items():
        assert desk.ask(ListCases(), actor).items == [], who
    nowhere = CASEWORKER.model_copy(update={"utility": ""})
    assert desk.ask(ListCases(), nowhere).items == []
    assert desk.ask(ListCases(), CASEWORKER.model_copy(update={"utility": BERGEN})).items


def test_list_search_and_case_page_use_a_bounded_number_of_sql_statements(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = desk.asked("Mangler kart", "Mangler mål")
    desk.submitted()
    with counted() as ran:
        assert len(desk.ask(ListCases(), CASEWORKER).items) == 2
    assert len(ran) == 3, ran
    rare, common = 0.0, 1.0
    searches = [("storgata", rare, 6), ("164/123", rare, 5), ("storgata", common, 6)]
    for q, share, statements in searches:
        monkeypatch.setattr(words.shares, "of", Mock(return_value=[share]))
        with counted() as ran:
            assert len(desk.ask(ListCases(q=q), CASEWORKER).items) == 2
        assert len(ran) == statements, (q, share, ran)
    with counted() as ran:
        desk.ask(GetCase(case_id=case.case_id), FIRM)
    assert len(ran) <= 8, ran


def test_search_matches_form_answers_and_quotes_the_match(desk: Desk) -> None:
    wrote = "Det siver fra anboringen av kopper, bestilt som Ordre 4471."
    case = desk.submitted("FORH", description=wrote)
    desk.submitted()
    for q in ("sive", "kopper", "anboring", "ordre 4471", "4471"):
        (row,) = desk.ask(ListCases(q=q), CASEWORKER).items
        assert row.case_id == case.case_id, q
        assert "kopper" in row.found_in, q


def test_a_case_number_is_found_by_its_tail_and_without_zeros_or_hyphens(desk: Desk) -> None:
    case = desk.submitted()
    assert case.number is not None
    _, year, tail = case.number.split("-")
    for q in (
        str(int(tail)),
        f"VA-{year}-{int(tail)}",
        f"va{year}{tail}",
        f"va {year} {int(tail)}",
    ):
        assert case.case_id in [
            row.case_id for row in desk.ask(ListCases(q=q), CASEWORKER).items
        ], q


def test_search_tolerates_a_misspelt_street(desk: Desk) -> None:
    place = {**PROPERTY, "address": "Eksempelveien 14"}
    case = desk.submitted(properties=[place])
    with begin(SYSTEM) as work:
        assert learn_place_words(work) > 0
        assert learn_place_words(work) == 0
    for q in ("eksempelvein 14", "Eksempelveien 14, 5003 Fjordby"):
        found = desk.ask(ListCases(q=q), CASEWORKER)
        assert [row.case_id for row in found.items] == [case.case_id]
        assert found.searched_for == "eksempelveien 14"
    nothing = desk.ask(ListCases(q="zzzzzz"), CASEWORKER)
    assert (nothing.items, nothing.searched_for) == ([], "")
    misspelt = desk.submitted(properties=[{**PROPERTY, "address": "Eksempelvein 14"}])
    found = desk.ask(ListCases(q="eksempelvein 14"), CASEWORKER)
    assert ([row.case_id for row in found.items], found.searched_for) == ([misspelt.case_id], "")


def test_search_finds_the_contact_and_words_of_the_types_name(desk: Desk) -> None:
    case = desk.submitted("PASL-FETT", business_name="Fisk og Frityr AS")
    for q in (FIRM.name, "påslipp fett"):
        assert case.case_id in [
            row.case_id for row in desk.ask(ListCases(q=q), CASEWORKER).items
        ], q
