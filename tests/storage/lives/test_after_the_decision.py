"""What a firm sends after the decision reaches someone who can answer, and is not overdue."""

import pytest

from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import GetCase
from services.identity.contract.operations.staff import ChangeStaffRoles, RemoveStaff


def ask(life):
    life.others.call(SendMessage(**life.on, kind="question", text="Hva gjør vi nå?"), "a")


def test_a_question_has_no_deadline_in_the_queue(life):
    life.approve()
    ask(life)

    page = life.town.get("staff", "/?vis=alle").text
    assert life.town.number in page
    assert "due late" not in page


@pytest.mark.parametrize("steps", ["leave ask", "ask leave", "leave appeal"])
def test_an_ended_case_returns_to_the_queue_if_its_caseworker_has_left(life, steps):
    leaver = life.town.people["approver"]
    life.others.call(ChangeStaffRoles(person_id=leaver, roles=["caseworker", "approver"]))
    life.propose("refused")
    life.others.call(AssignCase(**life.on, person_id=leaver))
    life.decide()
    do = {
        "leave": lambda: life.others.call(RemoveStaff(person_id=leaver)),
        "ask": lambda: ask(life),
        "appeal": life.appeal,
    }
    for step in steps.split():
        assert life.call("staff", GetCase(**life.on)).caseworker.person_id == leaver
        do[step]()

    assert life.call("staff", GetCase(**life.on)).caseworker is None
