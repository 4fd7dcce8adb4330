"""Approvers' absences and their deputies (stand-ins)."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from services.cases.contract.operations.absences import AddAbsence, EndAbsence, ListAbsences
from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.chassis import clock
from services.chassis.clock import OSLO
from services.identity.contract.events.people import PersonChanged
from tests.storage.cases.desk import Desk
from tests.storage.cases.parties.test_transfers import person as employed
from tests.storage.cases.people import APPROVER, BERGEN, CASEWORKER, FIRM, OTHER_STAFF

ARNE = APPROVER.model_copy(update={"user_id": "arne", "name": "Arne Avløser"})


def _employ(desk: Desk) -> None:
    for person, role in ((APPROVER, "approver"), (ARNE, "approver"), (CASEWORKER, "caseworker")):
        desk.hear(
            PersonChanged(
                person_id=person.user_id,
                revision=1,
                name=person.name,
                email="",
                mobile=None,
                language="nb",
                firm_ids=[],
                staff_of=[BERGEN],
                staff_roles=[role],
            )
        )


def test_deputys_own_proposal_is_flagged_as_waiting_for_the_absent_approver(desk: Desk) -> None:
    _employ(desk)
    today = clock.today()
    away = AddAbsence(person_id="grete", stand_in_id="arne", starts_on=today, ends_on=today)
    desk.ask(away, ARNE)
    for request in (ListAbsences(), EndAbsence(person_id="grete"), away):
        assert desk.refused(request, CASEWORKER).code == "RoleMissing"
    arne = ARNE.model_copy(update={"roles": frozenset({"caseworker", "approver"})})
    case_id = desk.assigned().case_id
    own = ProposeDecision(case_id=case_id, outcome="approved", text="Greit")
    assert [each.code for each in desk.refused(own, arne).errors] == ["approvers_away"]
    proposed = desk.ask(own.model_copy(update={"sure": True}), arne)
    assert proposed.waits_for_absent
    assert not desk.look(proposed, FIRM).waits_for_absent
    desk.ask(EndAbsence(person_id="grete"), arne)
    assert not desk.look(proposed, APPROVER).waits_for_absent
    by_another = ProposeDecision(case_id=desk.assigned().case_id, outcome="approved", text="Greit")
    desk.ask(away, ARNE)
    assert not desk.ask(by_another, CASEWORKER).waits_for_absent, "the stand-in decides"


def test_deputy_is_notified_of_proposals_and_decides_for_the_approver(desk: Desk) -> None:
    _employ(desk)
    case = desk.assigned()
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit")
    desk.ask(propose, CASEWORKER)
    today = clock.today()
    tomorrow = today + timedelta(days=1)
    away = AddAbsence(person_id="grete", stand_in_id="arne", starts_on=tomorrow, ends_on=tomorrow)
    for wrong, code in (
        ({"stand_in_id": "signe"}, "no_approver"),
        ({"stand_in_id": "grete"}, "away_too"),
        ({"ends_on": today}, "before_start"),
        (
            {"starts_on": today - timedelta(days=9), "ends_on": today - timedelta(days=8)},
            "in_the_past",
        ),
    ):
        refusal = desk.refused(away.model_copy(update=wrong), APPROVER)
        assert [each.code for each in refusal.errors] == [code]
    assert desk.refused(away, CASEWORKER).code == "RoleMissing"
    [planned] = desk.ask(away, APPROVER).items
    again = desk.refused(away, ARNE)
    assert [each.code for each in again.errors] == ["already_away"], "nothing is written over"
    assert (planned.stand_in.name, planned.ends_on) == ("Arne Avløser", tomorrow)
    elsewhere = OTHER_STAFF.model_copy(update={"roles": APPROVER.roles})
    assert desk.ask(ListAbsences(), elsewhere).items == []
    desk.ask(EndAbsence(person_id="grete"), elsewhere)
    assert desk.ask(ListAbsences(), APPROVER).items == [planned], "only its own utility ends it"
    assert (desk.swept("tell_stand_ins"), desk.look(case, APPROVER).away) == (0, [])

    desk.later(days=1)
    assert (desk.swept("tell_stand_ins"), desk.swept("tell_stand_ins")) == (1, 0)
    [told] = desk.told("stand_in_began")
    assert (told["stand_in"]["person_id"], told["waiting"]) == ("arne", 1)
    assert desk.look(case, APPROVER).away == [planned]
    assert desk.look(case, FIRM).away == []
    desk.ask(
        ProposeDecision(case_id=desk.assigned().case_id, outcome="approved", text="Greit"),
        CASEWORKER,
    )
    assert [each["away"] for each in desk.told("decision_proposed")] == [[], ["grete"]]
    decided = desk.ask(DecideCase(case_id=case.case_id), ARNE)
    assert decided.decision is not None
    assert decided.decision.stands_in_for == "Grete Godkjenner"
    assert desk.told("decision_recorded")[0]["stands_in_for"] == "Grete Godkjenner"
    assert desk.ask(EndAbsence(person_id="grete"), ARNE).items == []
    [(chain, by, facts)] = desk.recorded("absence_added")
    assert (chain, by, facts["stand_in_id"]) == ("absence:grete", "grete", "arne")
    assert desk.recorded("absence_ended")[-1] == ("absence:grete", "arne", {})


def test_approver_who_is_back_by_then_can_be_a_deputy(desk: Desk) -> None:
    _employ(desk)
    first, second = (clock.today() + timedelta(days=days) for days in (2, 3))
    away = AddAbsence(person_id="grete", stand_in_id="arne", starts_on=first, ends_on=first)
    desk.ask(away, ARNE)
    turn = AddAbsence(person_id="arne", stand_in_id="grete", starts_on=second, ends_on=second)
    too_early = turn.model_copy(update={"starts_on": first})
    assert [each.code for each in desk.refused(too_early, ARNE).errors] == ["away_too"]
    assert len(desk.ask(turn, ARNE).items) == 2


def test_absences_expire_and_an_ended_one_causes_no_notifications(desk: Desk) -> None:
    desk.at(datetime(2026, 9, 7, 12, tzinfo=OSLO))
    _employ(desk)
    approves = {"staff_roles": ["approver"]}
    desk.hear(employed("berit", "Berit Borte", 1, **approves))
    desk.hear(employed("siv", "Siv Sluttet", 1, active=False, **approves))
    desk.hear(employed("anne", "Anne Annetsted", 1, staff_of=[OTHER_STAFF.utility], **approves))
    day = date(2026, 9, 8)
    for who in ("grete", "berit"):
        desk.ask(AddAbsence(person_id=who, stand_in_id="arne", starts_on=day, ends_on=day), ARNE)
    left = desk.ask(EndAbsence(person_id="grete"), ARNE)
    assert [each.person.person_id for each in left.items] == ["berit"]
    assert [each.person_id for each in left.approvers] == ["arne", "berit", "grete"]
    desk.later(days=2)
    assert (desk.swept("tell_stand_ins"), desk.ask(ListAbsences(), ARNE).items) == (0, [])
