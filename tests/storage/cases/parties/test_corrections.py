"""Staff corrections of a firm's contact and of the parties' roles."""

from __future__ import annotations

from services.cases.contract.operations.corrections import (
    CorrectParty,
    ListFirmPeople,
    ReplaceContact,
)
from services.cases.contract.operations.reading import GetTimeline
from services.cases.contract.types.case import CaseView
from services.identity.contract.events.people import PersonChanged
from tests.storage.cases.desk import Desk
from tests.storage.cases.parties.test_parties import PRO, SYSTEM_OF_BERGEN, joined, know
from tests.storage.cases.people import ADMINISTRATOR, BERGEN, CASEWORKER, EDITOR, FIRM, OTHER_STAFF


def member(
    desk: Desk,
    person_id: str,
    name: str,
    firm_id: str,
    role: str = "applicant",
    *,
    active: bool = True,
) -> None:
    """Deliver the identity service's event about a member of a firm."""
    place = {"firm_id": firm_id, "utility": BERGEN, "roles": [role]}
    facts = {"email": "x@muffe.example", "mobile": None, "language": "nb", "firm_ids": [firm_id]}
    event = PersonChanged.model_validate(
        {"person_id": person_id, "revision": 1, "name": name, "staff_of": [], "staff_roles": []}
        | facts
        | {"firms": [place], "active": active}
    )
    desk.hear(event, SYSTEM_OF_BERGEN)


def last_step(desk: Desk, case: CaseView) -> str:
    return desk.ask(GetTimeline(case_id=case.case_id), FIRM).items[-1].action


def test_contact_must_have_write_access_for_the_firm(desk: Desk) -> None:
    case = desk.assigned()
    member(desk, "odd", "Odd Kobling", "muffe")
    member(desk, "liv", "Liv Leser", "muffe", "reader")
    member(desk, "stig", "Stig Sluk", "sluk")
    member(desk, "siv", "Siv Sluttet", "muffe", active=False)
    people = desk.ask(ListFirmPeople(case_id=case.case_id), CASEWORKER).items
    assert [person.name for person in people] == ["Odd Kobling"]

    asked = ReplaceContact(case_id=case.case_id, person_id="odd")
    contact = desk.ask(asked, CASEWORKER).contact
    assert contact is not None
    assert (contact.name, last_step(desk, case)) == ("Odd Kobling", "take_contact")
    assert [each["contact"]["person_id"] for each in desk.told("contact_changed")] == ["odd"]
    stranger = ReplaceContact(case_id=case.case_id, person_id="stig")
    assert desk.refused(stranger, CASEWORKER).code == "NotOfTheFirm"
    for who_sees_no_case in (EDITOR, OTHER_STAFF):
        assert desk.refused(asked, who_sees_no_case).code == "CaseNotFound"
    for request in (asked, ListFirmPeople(case_id=case.case_id)):
        assert desk.refused(request, ADMINISTRATOR).code == "RoleMissing"


def test_a_partys_role_and_right_are_corrected_at_once(desk: Desk) -> None:
    case = desk.assigned()
    know(desk)
    party_id = joined(desk, case)
    asked = CorrectParty(party_id=party_id, role="UTF", right="contribute")
    view = desk.ask(asked, CASEWORKER)
    assert (view.parties[-1].role, desk.look(case, PRO).standing) == ("UTF", "contribute")
    assert desk.told("party_corrected")[0]["parties"] == {"sluk": "contribute"}
    assert last_step(desk, case) == "correct_party"
    desk.ask(asked, CASEWORKER)
    assert len(desk.told("party_corrected")) == 1
    assert desk.refused(asked, OTHER_STAFF).code == "CaseInvitationNotFound"
    assert desk.refused(asked, ADMINISTRATOR).code == "RoleMissing"


def test_staff_cannot_correct_the_parties_of_a_draft(desk: Desk) -> None:
    draft = desk.draft()
    asked = CorrectParty(party_id=joined(desk, draft), role="UTF", right="contribute")
    assert desk.refused(asked, CASEWORKER).code == "CaseNotFound"
    assert desk.look(draft, PRO).standing == "read"
