"""Renames, mergers and departing caseworkers: visible at once, applied to cases in batches."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from services.cases.case.locked import LockedCase
from services.cases.contract.operations.drafts import CreateCase, SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import ReopenCase
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.types.case import CaseView
from services.cases.updates import batches
from services.cases.updates.store import updates
from services.chassis.db.transaction import begin
from services.chassis.tokens import LIFETIME_SECONDS
from services.identity.contract.events.firms import FirmChanged, FirmMerged
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.types.firms import FirmEmails
from tests.storage.cases.desk import Desk
from tests.storage.cases.parties.test_parties import know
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
        firm_ids=[],
        **staff,
    )


def finish(desk: Desk) -> None:
    """Run batches until none remain, including the final pass for late arrivals."""
    for _ in range(50):
        if not remaining():
            return
        if not desk.swept("update_cases"):
            desk.later(minutes=11)
    pytest.fail("the cases are never up to date")


def remaining() -> int:
    with begin(SYSTEM) as work:
        return int(work.session.scalar(text("SELECT count(*) FROM case_update")) or 0)


def found(desk: Desk, q: str, actor: Any = FIRM) -> set[str]:
    return {row.case_id for row in desk.ask(ListCases(q=q), actor).items}


def times_renamed(desk: Desk, case: CaseView) -> int:
    """Count the `firm_renamed` entries in the case's timeline."""
    timeline = desk.ask(GetTimeline(case_id=case.case_id), FIRM).items
    return [entry.action for entry in timeline].count("firm_renamed")


def test_rename_handler_updates_at_most_one_batch_of_cases(desk: Desk) -> None:
    """The firm's own requests are blocked for at most one batch of case updates."""
    cases = [desk.assigned() for _ in range(6)]
    desk.hear(renamed("Kran Nord AS", 2))
    desk.hear(person("nora", "Nora Ny", 2))
    desk.hear(person("signe", "Signe Ny", 2))
    touched = [case for case in cases if desk.look(case).sequence != case.sequence]
    assert len(touched) == 2


def test_reopened_case_gets_the_current_names(desk: Desk) -> None:
    case = desk.decided(outcome="refused")
    desk.hear(person("nora", "Nora Ny", 2))
    desk.hear(person("signe", "Signe Ny", 2))
    ended = desk.look(case)
    assert ended.contact
    assert ended.contact.name != "Nora Ny"
    opened = desk.ask(ReopenCase(case_id=case.case_id, reason="Nye opplysninger"), APPROVER)
    assert opened.contact
    assert opened.caseworker
    assert (opened.contact.name, opened.caseworker.name) == ("Nora Ny", "Signe Ny")
    [told] = desk.told("case_reopened")
    assert (told["contact"]["name"], told["caseworker"]["name"]) == ("Nora Ny", "Signe Ny")


def test_open_cases_show_new_names_at_once_and_are_searchable_by_them_later(desk: Desk) -> None:
    running = [desk.assigned() for _ in range(5)]
    desk.hear(renamed("Kran Nord AS", 2))
    desk.hear(person("nora", "Nora Ny", 2))
    desk.hear(person("signe", "Signe Ny", 2))
    rows = desk.ask(ListCases(), CASEWORKER).items
    assert {(row.firm.name, row.caseworker and row.caseworker.name) for row in rows} == {
        ("Kran Nord AS", "Signe Ny")
    }
    pages = [desk.look(case) for case in running]
    assert {page.contact.name for page in pages if page.contact} == {"Nora Ny"}
    finish(desk)
    assert found(desk, "Kran Nord") == {case.case_id for case in running}
    assert [times_renamed(desk, case) for case in running] == [1] * 5
    assert desk.told("firm_replaced") == [], "others know a firm by its id"


def test_ended_case_keeps_the_names_it_had_when_it_ended(desk: Desk) -> None:
    cases = [desk.assigned() for _ in range(4)]
    desk.hear(renamed("Kran Nord AS", 2))
    desk.hear(person("nora", "Nora Ny", 2))
    desk.hear(person("signe", "Signe Ny", 2))
    for case in cases:
        desk.ask(WithdrawCase(case_id=case.case_id), FIRM)
    desk.hear(renamed("Kran Sør AS", 3))
    desk.hear(person("nora", "Nora Nyest", 3))
    desk.hear(person("signe", "Signe Nyest", 3))
    finish(desk)
    for case in cases:
        page = desk.look(case)
        assert page.firm.name == "Kran Nord AS"
        assert page.contact is not None
        assert page.caseworker is not None
        assert (page.contact.name, page.caseworker.name) == ("Nora Ny", "Signe Ny")
        assert times_renamed(desk, case) == 1


def test_interrupted_batch_is_retried_and_updates_each_case_once(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    running = [desk.assigned() for _ in range(7)]
    desk.hear(renamed("Kran Nord AS", 2))
    follow, calls = LockedCase.refresh_names, []

    def killed_at_the_second(case: LockedCase) -> None:
        calls.append(case)
        if len(calls) == 2:
            raise SystemExit
        follow(case)

    with monkeypatch.context() as broken:
        broken.setattr(LockedCase, "refresh_names", killed_at_the_second)
        with pytest.raises(SystemExit):
            desk.swept("update_cases")
    assert sum(times_renamed(desk, case) for case in running) == 2, "those of the change itself"
    finish(desk)
    assert [times_renamed(desk, case) for case in running] == [1] * 7


def test_locked_case_does_not_block_a_rename_and_is_updated_later(desk: Desk) -> None:
    busy, other = desk.assigned(), desk.assigned()
    with begin(CASEWORKER) as work:
        LockedCase.load(work, busy.case_id)
        desk.hear(renamed("Kran Nord AS", 2))
        assert found(desk, "Kran Nord") == {other.case_id}
    finish(desk)
    assert found(desk, "Kran Nord") == {busy.case_id, other.case_id}


def test_merger_includes_cases_submitted_while_it_runs(desk: Desk) -> None:
    """The surviving firm can open every case at once; its lists are updated eventually."""
    drafts = [desk.draft() for _ in range(5)]
    ended = [desk.submitted() for _ in range(3)]
    for case in ended:
        desk.ask(WithdrawCase(case_id=case.case_id), FIRM)
    desk.hear(merged())
    late = desk.ask(CreateCase(type="RORM"), FIRM)
    assert desk.refused(SubmitCase(case_id=drafts[-1].case_id), FIRM).code in {
        "CaseNotFound",
        "FirmNotApproved",
    }
    for draft in drafts:
        sent = desk.ask(SubmitCase(case_id=draft.case_id), STRANGER)
        assert (sent.standing, sent.firm.name) == ("applicant", "Sluk AS")
        desk.swept("update_cases")
    finish(desk)
    every = {case.case_id for case in (*drafts, *ended, late)}
    assert {row.case_id for row in desk.ask(ListCases(), STRANGER).items} == every
    assert desk.ask(ListCases(), FIRM).items == []
    assert desk.refused(GetCase(case_id=late.case_id), FIRM).code == "CaseNotFound"
    told = [entry["case_id"] for entry in desk.told("firm_replaced")]
    assert sorted(told) == sorted(every), "each once"
    assert {desk.look(case, STRANGER).firm.name for case in ended} == {FIRM.firm_name}


def test_chained_mergers_give_the_same_result_in_either_order(desk: Desk) -> None:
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
    cases = [desk.assigned() for _ in range(3)]
    desk.hear(further)
    desk.hear(merged())
    assert {desk.look(case, third).firm.name for case in cases} == {"Tredje AS"}
    finish(desk)
    assert {row.case_id for row in desk.ask(ListCases(), third).items} == {
        case.case_id for case in cases
    }


def test_cases_of_a_caseworker_who_left_return_to_the_queue(desk: Desk) -> None:
    cases = [desk.assigned() for _ in range(5)]
    desk.hear(person("signe", "Signe Saker", 2, active=False))
    finish(desk)
    free = desk.ask(ListCases(assignee="none"), CASEWORKER).items
    assert {row.case_id for row in free} == {case.case_id for case in cases}
    assert desk.noted(cases[-1], "unassign", CASEWORKER) == [{"caseworker": "Signe Saker"}]


def test_final_pass_runs_after_every_token_has_expired() -> None:

    assert timedelta(seconds=LIFETIME_SECONDS) < batches.FINAL_PASS_DELAY


def test_former_caseworker_loses_only_their_own_open_cases(desk: Desk) -> None:
    running, ended, anothers = desk.assigned(), desk.assigned(), desk.submitted()
    desk.ask(WithdrawCase(case_id=ended.case_id), FIRM)
    desk.ask(AssignCase(case_id=anothers.case_id), BOTH)
    desk.hear(person("signe", "Signe Saker", 2, staff_roles=["approver"]))
    finish(desk)
    handled_by = [desk.look(case).caseworker for case in (running, ended, anothers)]
    assert [each and each.person_id for each in handled_by] == [None, "signe", "begge"]


def test_chained_mergers_received_in_order_affect_no_other_firm(desk: Desk) -> None:
    third = STRANGER.model_copy(update={"firm_id": "tredje"})
    fourth = STRANGER.model_copy(update={"firm_id": "fjerde"})
    desk.hear(
        renamed("Fjerde AS", 1).model_copy(update={"firm_id": "fjerde", "orgnr": "313264688"})
    )
    cases, apart = [desk.submitted() for _ in range(3)], desk.submitted(actor=fourth)
    desk.hear(merged())
    further = {"firm_id": "sluk", "orgnr": "312124718", "into": "tredje", "into_orgnr": "314159209"}
    desk.hear(merged().model_copy(update=further))
    for case in cases:
        assert desk.look(case, third).standing == "applicant"
        assert desk.refused(GetCase(case_id=case.case_id), fourth).code == "CaseNotFound"
    assert desk.refused(GetCase(case_id=apart.case_id), third).code == "CaseNotFound"


def test_merger_includes_access_to_cases_transferred_away(desk: Desk) -> None:
    lost = [desk.assigned() for _ in range(3)]
    know(desk, "tredje", "314159209", name="Tredje AS")
    for case in lost:
        desk.ask(transfer(case, orgnr="314159209"), CASEWORKER)
    desk.hear(merged())
    finish(desk)
    assert [desk.look(case, STRANGER).standing for case in lost] == ["former"] * 3


def test_a_new_name_touches_no_case_of_another_firm(desk: Desk) -> None:
    for _ in range(2):
        desk.submitted(actor=STRANGER)
    own = desk.submitted()
    desk.hear(renamed("Kran Nord AS", 2))
    assert found(desk, "Kran Nord", CASEWORKER) == {own.case_id}
