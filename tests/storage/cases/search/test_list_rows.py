"""List rows are read without the ORM, by statements that all actors share."""

from __future__ import annotations

from services.cases.case.rows import shared_fields
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.store import cases, list_rows
from services.chassis.db.transaction import begin
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM, OTHER_STAFF, STRANGER


def test_a_row_shows_the_same_as_its_case(driver: Driver) -> None:
    ids = [driver.asked("Mangler kart").case_id, driver.draft().case_id, driver.submitted().case_id]
    with begin(FIRM) as work:
        rows = [shared_fields(row) for row in list_rows.read(work, ids)]
        assert rows == [shared_fields(cases.get(work, case_id)) for case_id in ids]


def test_rows_are_not_read_for_ids_that_the_actor_may_not_see(driver: Driver) -> None:
    draft, sent = driver.draft().case_id, driver.submitted().case_id
    seen = ((FIRM, [draft, sent]), (CASEWORKER, [sent]), (STRANGER, []), (OTHER_STAFF, []))
    for actor, expected in seen:
        with begin(actor) as work:
            assert [row.id for row in list_rows.read(work, [draft, sent])] == expected


def test_a_cached_statement_retains_neither_the_actor_nor_the_filter(driver: Driver) -> None:
    ours, theirs = driver.submitted("RORM"), driver.submitted("FORH", STRANGER)
    for actor, case, other in ((FIRM, ours, theirs), (STRANGER, theirs, ours)):
        [row] = driver.request(ListCases(type=case.type), actor).items
        assert row.firm == driver.request(GetCase(case_id=case.case_id), actor).firm
        assert driver.request(ListCases(type=other.type), actor).items == []
