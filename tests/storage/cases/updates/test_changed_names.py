"""Renames, mergers and departing caseworkers: visible at once, applied to cases in batches."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from services.cases.case.locked import LockedCase
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import CreateCase, SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import ReopenCase
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.parties import ListInvitations
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.types.case import CaseView
from services.cases.updates import batches
from services.cases.updates.store import updates
from services.chassis.db.transaction import begin
from services.chassis.tokens import LIFETIME_SECONDS
from services.identity.contract.events.firms import FirmChanged, FirmMerged
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.types.firms import FirmEmails
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import invited, know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import APPROVER, BERGEN, BOTH, CASEWORKER, FIRM, STRANGER, SYSTEM

WHO: dict[str, Any] = {
    "firm_id": FIRM.firm_id,
    "orgnr": FIRM.firm_orgnr,
    "emails": FirmEmails(post="post@muffe.example"),
}


@pytest.fixture(autouse=True)
def _two_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Use a batch size of two, so that a few cases need several batches."""
    monkeypatch.setattr(updates, "BATCH_SIZE", 2)


def renamed(name: str, revision: int) -> FirmChanged:
    return FirmChanged(
        **WHO, name=name, revision=revision, status="approved", professions=["rorlegger"]
    )


def merged() -> FirmMerged:
    return FirmMerged(
        **WHO,
        name=FIRM.firm_name,
        revision=9,
        into=STRANGER.firm_id,
        into_name="Sluk AS",
        into_orgnr="312124718",
        language="nb",
    )


def person(person_id: str, name: str, revision: int, **facts: Any) -> PersonChanged:
    staff = {"staff_of": [BERGEN], "staff_roles": ["caseworker"], **facts}
    return PersonChanged(
        person_id=person_id,
        name=name,
        revision=revision,
        email="p@x.example",
        mobile=None,
        language="nb",
        firm_ids=[FIRM.firm_id],
        firms=[{"firm_id": FIRM.firm_id, "utility": BERGEN, "roles": ["applicant"]}],
        **staff,
    )


def finish(driver: Driver) -> None:
    """Run batches until none remain, including the final pass for late arrivals."""
    for _ in range(50):
        if not remaining():
            return
        if not driver.run_task("update_cases"):
            driver.later(minutes=11)
    pytest.fail("the cases are never up to date")


def remaining() -> int:
    with begin(SYSTEM) as work:
        return int(work.session.scalar(text("SELECT count(*) FROM case_update")) or 0)


def found(driver: Driver, q: str, actor: Any = FIRM) -> set[str]:
    return {row.case_id for row in driver.request(ListCases(q=q), actor).items}


def times_renamed(driver: Driver, case: CaseView) -> int:
    """Count the `firm_renamed` entries in the case's timeline."""
    timeline = driver.request(GetTimeline(case_id=case.case_id), FIRM).items
    return [entry.action for entry in timeline].count("firm_renamed")


def test_rename_handler_updates_at_most_one_batch_of_cases(driver: Driver) -> None:
    """The firm's own requests are blocked for at most one batch of case updates."""
    cases = [driver.assigned() for _ in range(6)]
    driver.consume(renamed("Kran Nord AS", 2))
    driver.consume(person("nora", "Nora Ny", 2))
    driver.consume(person("signe", "Signe Ny", 2))
    touched = [case for case in cases if driver.look(case).sequence != case.sequence]
    assert len(touched) == 2


def test_reopened_case_gets_the_current_names(driver: Driver) -> None:
    case = driver.decided(outcome="refused")
    driver.consume(person("nora", "Nora Ny", 2))
    driver.consume(person("signe", "Signe Ny", 2))
    ended = driver.look(case)
    assert ended.contact
    assert ended.contact.name != "Nora Ny"
    opened = driver.request(ReopenCase(case_id=case.case_id, reason="Nye opplysninger"), APPROVER)
    assert opened.contact
    assert opened.caseworker
    assert (opened.contact.name, opened.caseworker.name) == ("Nora Ny", "Signe Ny")
    [reported] = driver.published("case_reopened")
    assert (reported["contact"]["name"], reported["caseworker"]["name"]) == ("Nora Ny", "Signe Ny")


def test_open_cases_show_new_names_at_once_and_are_searchable_by_them_later(driver: Driver) -> None:
    running = [driver.assigned() for _ in range(5)]
    driver.consume(renamed("Kran Nord AS", 2))
    driver.consume(person("nora", "Nora Ny", 2))
    driver.consume(person("signe", "Signe Ny", 2))
    rows = driver.request(ListCases(), CASEWORKER).items
    assert {(row.firm.name, row.caseworker and row.caseworker.name) for row in rows} == {
        ("Kran Nord AS", "Signe Ny")
    }
    pages = [driver.look(case) for case in running]
    assert {page.contact.name for page in pages if page.contact} == {"Nora Ny"}
    finish(driver)
    assert found(driver, "Kran Nord") == {case.case_id for case in running}
    assert [times_renamed(driver, case) for case in running] == [1] * 5
    assert driver.published("firm_replaced") == [], "others know a firm by its id"


def test_ended_case_keeps_the_names_it_had_when_it_ended(driver: Driver) -> None:
    cases = [driver.assigned() for _ in range(4)]
    driver.consume(renamed("Kran Nord AS", 2))
    driver.consume(person("nora", "Nora Ny", 2))
    driver.consume(person("signe", "Signe Ny", 2))
    for case in cases:
        driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    driver.consume(renamed("Kran Sør AS", 3))
    driver.consume(person("nora", "Nora Nyest", 3))
    driver.consume(person("signe", "Signe Nyest", 3))
    finish(driver)
    for case in cases:
        page = driver.look(case)
        assert page.firm.name == "Kran Nord AS"
        assert page.contact is not None
        assert page.caseworker is not None
        assert (page.contact.name, page.caseworker.name) == ("Nora Ny", "Signe Ny")
        assert times_renamed(driver, case) == 1


def test_interrupted_batch_is_retried_and_updates_each_case_once(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    running = [driver.assigned() for _ in range(7)]
    driver.consume(renamed("Kran Nord AS", 2))
    follow, calls = LockedCase.refresh_names, []

    def killed_at_the_second(case: LockedCase) -> None:
        calls.append(case)
        if len(calls) == 2:
            raise SystemExit
        follow(case)

    with monkeypatch.context() as broken:
        broken.setattr(LockedCase, "refresh_names", killed_at_the_second)
        with pytest.raises(SystemExit):
            driver.run_task("update_cases")
    assert sum(times_renamed(driver, case) for case in running) == 2, "those of the change itself"
    finish(driver)
    assert [times_renamed(driver, case) for case in running] == [1] * 7


def test_locked_case_does_not_block_a_rename_and_is_updated_later(driver: Driver) -> None:
    busy, other = driver.assigned(), driver.assigned()
    with begin(CASEWORKER) as work:
        LockedCase.load(work, busy.case_id)
        driver.consume(renamed("Kran Nord AS", 2))
        assert found(driver, "Kran Nord") == {other.case_id}
    finish(driver)
    assert found(driver, "Kran Nord") == {busy.case_id, other.case_id}


def test_merger_includes_cases_submitted_while_it_runs(driver: Driver) -> None:
    """The surviving firm can open every case at once; its lists are updated eventually."""
    drafts = [driver.draft() for _ in range(5)]
    ended = [driver.submitted() for _ in range(3)]
    for case in ended:
        driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    driver.consume(merged())
    late = driver.request(CreateCase(type="RORM"), FIRM)
    assert driver.refused(SubmitCase(case_id=drafts[-1].case_id), FIRM).code in {
        "CaseNotFound",
        "FirmNotApproved",
    }
    for draft in drafts:
        sent = driver.request(SubmitCase(case_id=draft.case_id), STRANGER)
        assert (sent.standing, sent.firm.name) == ("applicant", "Sluk AS")
        driver.run_task("update_cases")
    finish(driver)
    every = {case.case_id for case in (*drafts, *ended, late)}
    assert {row.case_id for row in driver.request(ListCases(), STRANGER).items} == every
    assert driver.request(ListCases(), FIRM).items == []
    assert driver.refused(GetCase(case_id=late.case_id), FIRM).code == "CaseNotFound"
    published = [entry["case_id"] for entry in driver.published("firm_replaced")]
    assert sorted(published) == sorted(every), "each once"
    assert {driver.look(case, STRANGER).firm.name for case in ended} == {FIRM.firm_name}


def test_chained_mergers_give_the_same_result_in_either_order(driver: Driver) -> None:
    further = FirmMerged(
        **{**WHO, "firm_id": STRANGER.firm_id, "orgnr": "312124718"},
        name="Sluk AS",
        revision=4,
        into="tredje",
        into_name="Tredje AS",
        into_orgnr="314159209",
        language="nb",
    )
    third = STRANGER.model_copy(update={"firm_id": "tredje"})
    cases = [driver.assigned() for _ in range(3)]
    driver.consume(further)
    driver.consume(merged())
    assert {driver.look(case, third).firm.name for case in cases} == {"Tredje AS"}
    finish(driver)
    assert {row.case_id for row in driver.request(ListCases(), third).items} == {
        case.case_id for case in cases
    }


def test_cases_of_a_caseworker_who_left_return_to_the_queue(driver: Driver) -> None:
    cases = [driver.assigned() for _ in range(6)]
    driver.consume(person("ny", "Ny Saker", 1))
    driver.later(minutes=11)  # that final pass comes first, and must not pause the task
    driver.consume(person("signe", "Signe Saker", 2, active=False))
    while driver.run_task("update_cases"):
        pass
    free = driver.request(ListCases(assignee="none"), CASEWORKER).items
    assert {row.case_id for row in free} == {case.case_id for case in cases}
    assert driver.noted(cases[-1], "unassign", CASEWORKER) == [{"caseworker": "Signe Saker"}]


def test_final_pass_after_ten_minutes_moves_a_draft_begun_with_an_old_token(driver: Driver) -> None:
    driver.consume(merged())
    driver.request(CreateCase(type="RORM"), FIRM)
    for minutes, moved in ((9, 0), (2, 1)):
        driver.later(minutes=minutes)
        driver.run_task("update_cases")
        assert len(driver.request(ListCases(), STRANGER).items) == moved


def test_final_pass_runs_after_every_token_has_expired() -> None:

    assert timedelta(seconds=LIFETIME_SECONDS) < batches.FINAL_PASS_DELAY


def test_former_caseworker_loses_only_their_own_open_cases(driver: Driver) -> None:
    running, ended, anothers = driver.assigned(), driver.assigned(), driver.submitted()
    driver.request(WithdrawCase(case_id=ended.case_id), FIRM)
    driver.request(AssignCase(case_id=anothers.case_id), BOTH)
    driver.consume(person("signe", "Signe Saker", 2, staff_roles=["approver"]))
    finish(driver)
    handled_by = [driver.look(case).caseworker for case in (running, ended, anothers)]
    assert [each and each.person_id for each in handled_by] == [None, "signe", "begge"]


def test_chained_mergers_received_in_order_affect_no_other_firm(driver: Driver) -> None:
    third = STRANGER.model_copy(update={"firm_id": "tredje"})
    fourth = STRANGER.model_copy(update={"firm_id": "fjerde"})
    driver.consume(
        renamed("Fjerde AS", 1).model_copy(update={"firm_id": "fjerde", "orgnr": "313264688"})
    )
    cases, apart = [driver.submitted() for _ in range(3)], driver.submitted(actor=fourth)
    driver.consume(merged())
    further = {"firm_id": "sluk", "orgnr": "312124718", "into": "tredje", "into_orgnr": "314159209"}
    driver.consume(merged().model_copy(update=further))
    for case in cases:
        assert driver.look(case, third).standing == "applicant"
        assert driver.refused(GetCase(case_id=case.case_id), fourth).code == "CaseNotFound"
    assert driver.refused(GetCase(case_id=apart.case_id), third).code == "CaseNotFound"


def test_merger_includes_access_to_cases_transferred_away(driver: Driver) -> None:
    lost = [driver.assigned() for _ in range(3)]
    know(driver, "tredje", "314159209", name="Tredje AS")
    for case in lost:
        driver.request(transfer(case, orgnr="314159209"), CASEWORKER)
    driver.consume(merged())
    finish(driver)
    assert [driver.look(case, STRANGER).standing for case in lost] == ["former"] * 3


def test_a_new_name_touches_no_case_of_another_firm(driver: Driver) -> None:
    for _ in range(2):
        driver.submitted(actor=STRANGER)
    own = driver.submitted()
    driver.consume(renamed("Kran Nord AS", 2))
    assert found(driver, "Kran Nord", CASEWORKER) == {own.case_id}


def test_a_question_on_an_ended_case_unassigns_a_caseworker_who_left(driver: Driver) -> None:
    case = driver.decided()
    driver.consume(person("signe", "Signe Saker", 2, active=False))
    driver.request(SendMessage(case_id=case.case_id, kind="question", text="Hvorfor?"), FIRM)
    assert driver.noted(case, "unassign", APPROVER) == [{"caseworker": "Signe Saker"}]


def test_a_merger_finishes_although_other_firms_are_parties(driver: Driver) -> None:
    know(driver)
    invited(driver, driver.submitted())
    driver.consume(merged().model_copy(update={"into": "tredje", "into_orgnr": "314159209"}))
    finish(driver)
    assert len(driver.request(ListInvitations(), STRANGER).items) == 1
