"""The staff queue: counts, filters, sort orders, columns and search in messages."""

from __future__ import annotations

from typing import Any, get_args

import pytest

from services.cases.contract.operations.completion import DeliverItem, ListUncheckedDocumentation
from services.cases.contract.operations.decisions import DeclineProposal, ProposeDecision
from services.cases.contract.operations.deficiencies import ListUnanswered
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.queue import (
    ChooseQueueColumns,
    GetQueueCounts,
    GetQueueOptions,
)
from services.cases.contract.operations.reading import GetTimeline, ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.overview import Sort
from services.cases.contract.types.queue import DEFAULT_COLUMNS, QueueCounts
from services.cases.model import KnownFirm
from services.cases.store import search
from services.cases.updates.store.erasure import erase_person
from services.chassis.db import cursors
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import (
    APPROVER,
    BERGEN,
    BOTH,
    CASEWORKER,
    EDITOR,
    FIRM,
    OTHER_STAFF,
    STRANGER,
    SYSTEM,
)
from tests.storage.cases.statements import counted

TABS: dict[str, dict[str, Any]] = {
    "my_turn": {"my_turn": True},
    "waiting_on_utility": {"waiting_on": "utility"},
    "mine": {"assignee": "me", "waiting_on": "somebody"},
    "unassigned": {"assignee": "none", "waiting_on": "utility"},
    "without_zone": {"zone": "fordeling", "waiting_on": "utility"},
    "awaiting_approval": {"status": ["awaiting_approval"]},
    "waiting_on_firm": {"waiting_on": "firm"},
    "all": {},
}


def _proposed(desk: Desk, by: Actor = CASEWORKER) -> CaseView:
    case = desk.ask(AssignCase(case_id=desk.submitted().case_id), by)
    proposal = ProposeDecision(case_id=case.case_id, outcome="refused", text="Vurdert", sure=True)
    return desk.ask(proposal, by)


def _ids(desk: Desk, actor: Actor = CASEWORKER, **filters: Any) -> list[str]:
    """Return the case ids from all pages, two at a time."""
    page = desk.ask(ListCases(limit=2, **filters), actor)
    found = [row.case_id for row in page.items]
    return found + (_ids(desk, actor, **{**filters, "cursor": page.next}) if page.next else [])


def test_counts_equal_the_lengths_of_the_lists(desk: Desk) -> None:
    desk.draft()
    desk.submitted()
    desk.assigned()
    desk.asked()
    _proposed(desk)
    _proposed(desk, BOTH)
    built = desk.decided(outcome="approved")
    item = built.checklist.items[0].item
    delivery = DeliverItem(case_id=built.case_id, item=item, document_ids=[desk.uploaded(built)])
    desk.ask(delivery, FIRM)
    assert desk.ask(GetQueueCounts(), CASEWORKER).unanswered_letters == 0
    desk.later(weeks=5)
    for actor, my_turn in ((CASEWORKER, 2), (APPROVER, 2), (BOTH, 2)):
        with counted() as ran:
            counts = desk.ask(GetQueueCounts(), actor)
        assert len(ran) == 1, ran
        listed = {name: len(_ids(desk, actor, **filters)) for name, filters in TABS.items()}
        assert counts.model_dump(include={*TABS}) == listed
        assert (counts.my_turn, counts.all) == (my_turn, 6)
    assert counts.unanswered_letters == len(desk.ask(ListUnanswered(), BOTH).items) == 1
    unchecked = desk.ask(ListUncheckedDocumentation(), BOTH).items
    assert counts.unchecked_documentation == len(unchecked) == 1
    for outsider in (OTHER_STAFF, EDITOR):
        assert desk.ask(GetQueueCounts(), outsider) == QueueCounts()


def test_my_turn_excludes_own_proposals_and_colleagues_cases(desk: Desk) -> None:
    free, taken = desk.submitted().case_id, desk.assigned().case_id
    theirs, own = _proposed(desk).case_id, _proposed(desk, BOTH).case_id
    assert {*_ids(desk, CASEWORKER, my_turn=True)} == {free, taken}
    assert {*_ids(desk, APPROVER, my_turn=True)} == {theirs, own}
    assert {*_ids(desk, BOTH, my_turn=True)} == {free, theirs}
    assert _ids(desk, FIRM, my_turn=True) == []


def test_total_covers_all_pages_up_to_the_cap(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    for kind in ("RORM", "RORM", "RORM", "FORH"):
        desk.submitted(kind)
    wanted = ListCases(limit=2, type="RORM", with_total=True)
    first = desk.ask(wanted, CASEWORKER)
    last = desk.ask(wanted.model_copy(update={"cursor": first.next}), CASEWORKER)
    assert (first.total, last.total) == (3, 3)
    assert desk.ask(ListCases(limit=2, q="storgata", with_total=True), CASEWORKER).total == 4
    assert desk.ask(ListCases(limit=2), CASEWORKER).total is None
    monkeypatch.setattr(search, "MAX_TOTAL", 2)
    assert desk.ask(ListCases(limit=1, with_total=True), CASEWORKER).total == 3


def test_firm_filter_accepts_an_id_a_number_or_part_of_a_name(desk: Desk) -> None:
    own = desk.submitted().case_id
    desk.submitted(actor=STRANGER)
    with begin(SYSTEM) as work:
        names = {"firm_id": FIRM.firm_id, "name": FIRM.firm_name, "orgnr": FIRM.firm_orgnr}
        work.session.add(
            KnownFirm(utility=BERGEN, status="approved", language="nb", revision=1, **names)
        )
    for firm in (FIRM.firm_id, "311 153 056", "FFE RØR"):
        assert _ids(desk, firm=firm) == [own], firm
    assert _ids(desk, firm="%") == []
    assert _ids(desk, STRANGER, firm=FIRM.firm_id) == []


def test_every_sort_order_pages_through_all_cases_and_can_be_reversed(desk: Desk) -> None:
    last, first, middle = (
        desk.submitted(properties=[{**PROPERTY, "address": address}]).case_id
        for address in ("Åsveien 1", "Bekken 2", "Øvregaten 3")
    )
    desk.ask(AssignCase(case_id=first), CASEWORKER)
    assert _ids(desk, sort="place") == [first, middle, last]
    assert _ids(desk, sort="status")[-1] == _ids(desk, sort="caseworker")[-1] == first
    for sort in (each for each in get_args(Sort) if not each.startswith("-")):
        ascending = _ids(desk, sort=sort)
        assert sorted(ascending) == sorted([first, middle, last]), sort
        assert _ids(desk, sort=f"-{sort}") == ascending[::-1], sort
        assert _ids(desk, sort=sort, q="storgata") == ascending, sort
    for value in ("\0", "\ud800"):
        malformed = ListCases(sort="place", cursor=cursors.write("place", value, "x"))
        assert desk.refused(malformed, CASEWORKER).errors[0].field == "cursor"


def test_rows_show_a_proposal_and_its_return_to_staff_only(desk: Desk) -> None:
    def marks(actor: Actor) -> tuple[str | None, bool]:
        (row,) = desk.ask(ListCases(), actor).items
        return row.proposed_outcome, row.proposal_returned

    case = _proposed(desk)
    assert (marks(APPROVER), marks(FIRM)) == (("refused", False), (None, False))
    desk.ask(DeclineProposal(case_id=case.case_id, reason="Begrunn bedre"), APPROVER)
    assert (marks(CASEWORKER), marks(FIRM)) == ((None, True), (None, False))


def test_search_finds_messages_and_hides_internal_notes_from_firms(desk: Desk) -> None:
    case = desk.assigned().case_id
    desk.ask(SendMessage(case_id=case, text="Vi godtar muffene her"), CASEWORKER)
    note = SendMessage(case_id=case, kind="internal_note", text="Muffene er tvilsomme")
    desk.ask(note, CASEWORKER)
    (row,) = desk.ask(ListCases(q="tvilsomme"), CASEWORKER).items
    assert "tvilsomme" in row.found_in_message
    hidden = desk.ask(ListCases(q="tvilsomme", with_total=True), FIRM)
    assert (hidden.items, hidden.total) == ([], 0)
    (row,) = desk.ask(ListCases(q="muffene"), FIRM).items
    assert "godtar" in row.found_in_message
    for outsider in (STRANGER, OTHER_STAFF):
        assert _ids(desk, outsider, q="godtar") == []
    assert _ids(desk, q="godtar", assignee="none") == []


def test_hits_in_messages_and_forms_share_one_order(desk: Desk) -> None:
    cases = []
    for in_form, in_message in ((True, False), (False, True), (True, True), (False, True)):
        case = desk.submitted("FORH", description="Ny støttemur" if in_form else "Ny garasje")
        if in_message:
            desk.ask(SendMessage(case_id=case.case_id, text="Støttemuren står"), FIRM)
        cases.append(case.case_id)
    assert _ids(desk, q="støttemur", sort="submitted") == cases
    assert desk.ask(ListCases(q="støttemur", limit=1, with_total=True), CASEWORKER).total == 4


def test_columns_are_personal_and_erased_with_the_person(desk: Desk) -> None:
    desk.ask(ChooseQueueColumns(columns=["title"]), CASEWORKER)
    chosen = desk.ask(ChooseQueueColumns(columns=["zone", "firm", "zone"]), CASEWORKER)
    assert chosen.columns == desk.ask(GetQueueOptions(), CASEWORKER).columns == ["firm", "zone"]
    for other in (APPROVER, OTHER_STAFF):
        assert desk.ask(GetQueueOptions(), other).columns == [*DEFAULT_COLUMNS]
    with begin(SYSTEM) as work:
        erase_person(work.session, CASEWORKER.user_id)
    assert desk.ask(GetQueueOptions(), CASEWORKER).columns == [*DEFAULT_COLUMNS]


def test_accepting_an_unassigned_notice_assigns_it_to_the_caseworker(desk: Desk) -> None:
    case = desk.ask(AcceptNotice(case_id=desk.submitted("VMAL").case_id), CASEWORKER)
    assert case.status == "approved"
    assert case.caseworker is not None
    assert case.caseworker.person_id == CASEWORKER.user_id
    timeline = desk.ask(GetTimeline(case_id=case.case_id), CASEWORKER).items
    assert [entry.action for entry in timeline[-2:]] == ["assign", "accept_notice"]
    by_approver = desk.ask(AcceptNotice(case_id=desk.submitted("VMAL").case_id), APPROVER)
    assert (by_approver.status, by_approver.caseworker) == ("approved", None)
    assert len(desk.told("case_assigned")) == 1
