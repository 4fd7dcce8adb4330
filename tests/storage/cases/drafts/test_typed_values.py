"""Search by house letter, and answers that were stored under earlier, looser rules."""

from __future__ import annotations

import json
from typing import Any

import pytest
from sqlalchemy import text

from services.cases.contract.operations.drafts import CheckCase, SaveForm
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.cases.store import words
from services.chassis.db.transaction import begin
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM, SYSTEM


def store_unchecked(case: CaseView, **answers: Any) -> None:
    with begin(SYSTEM) as work:
        work.session.execute(
            text('UPDATE "case" SET form = form || CAST(:answers AS jsonb) WHERE id = :id'),
            {"answers": json.dumps(answers), "id": case.case_id},
        )


@pytest.mark.parametrize("number_is_common", [False, True])
def test_a_house_letter_is_found_with_or_without_a_space(
    driver: Driver, monkeypatch: pytest.MonkeyPatch, number_is_common: bool
) -> None:
    if number_is_common:
        monkeypatch.setattr(words.shares, "of", lambda _, each: [word == "7" for word in each])
    for address in ("Fjellstien 7 A", "Fjellstien 7A", "Fjellstien 7B", "Fjellstien 17 A"):
        place = {"kommunenr": "4601", "gnr": 164, "bnr": 123, "address": address}
        driver.submitted(properties=[place])

    for q in ("Fjellstien 7A", "Fjellstien 7 A", "7a fjellst", "7 a, Fjellstien"):
        for actor in (FIRM, CASEWORKER):
            found = {row.place for row in driver.request(ListCases(q=q), actor).items}
            assert found == {"Fjellstien 7 A", "Fjellstien 7A"}, q


def test_a_stored_year_9999_does_not_stop_the_caseworker(driver: Driver) -> None:
    case = driver.assigned()
    store_unchecked(case, work_kind="temporary", temporary_until="9999-12-31")
    accepted = driver.request(AcceptNotice(case_id=case.case_id), CASEWORKER)
    assert accepted.values["temporary_until"] == "9999-12-31"
    assert accepted.duties
    assert all(duty.due_at.year >= 2199 for duty in accepted.duties)


def test_draft_with_answers_from_looser_rules_can_still_be_saved(driver: Driver) -> None:
    draft = driver.draft()
    loose = {"planned_start": "0026-12-12", "owner_email": "ola@firma.example;"}
    store_unchecked(draft, **loose)
    assert loose.items() <= driver.look(draft).values.items()
    saved = driver.request(
        SaveForm(case_id=draft.case_id, version=draft.version, values={"own_reference": "Ny"}), FIRM
    )
    assert (saved.values["own_reference"], saved.unfinished) == ("Ny", loose)
    problems = driver.request(CheckCase(case_id=draft.case_id), FIRM).problems
    assert ("planned_start", "year_out_of_range") in [(each.field, each.code) for each in problems]
