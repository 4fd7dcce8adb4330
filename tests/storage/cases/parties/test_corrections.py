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
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import PRO, SYSTEM_OF_BERGEN, joined, know
from tests.storage.cases.people import ADMINISTRATOR, BERGEN, CASEWORKER, FIRM, OTHER_STAFF


def member(
    driver: Driver,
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
    driver.consume(event, SYSTEM_OF_BERGEN)


def last_step(driver: Driver, case: CaseView) -> str:
    return driver.request(GetTimeline(case_id=case.case_id), FIRM).items[-1].action


def test_contact_must_have_write_access_for_the_firm(driver: Driver) -> None:
    case = driver.assigned()
    member(driver, "odd", "Odd Kobling", "muffe")
    member(driver, "liv", "Liv Leser", "muffe", "reader")
    member(driver, "stig", "Stig Sluk", "sluk")
    member(driver, "siv", "Siv Sluttet", "muffe", active=False)
    people = driver.request(ListFirmPeople(case_id=case.case_id), CASEWORKER).items
    assert [person.name for person in people] == ["Odd Kobling"]

    requested = ReplaceContact(case_id=case.case_id, person_id="odd")
    contact = driver.request(requested, CASEWORKER).contact
    assert contact is not None
    assert (contact.name, last_step(driver, case)) == ("Odd Kobling", "take_contact")
    assert [each["contact"]["person_id"] for each in driver.published("contact_changed")] == ["odd"]
    outsider = ReplaceContact(case_id=case.case_id, person_id="stig")
    assert driver.refused(outsider, CASEWORKER).code == "NotOfTheFirm"
    assert driver.refused(requested, OTHER_STAFF).code == "CaseNotFound"
    for request in (requested, ListFirmPeople(case_id=case.case_id)):
        assert driver.refused(request, ADMINISTRATOR).code == "RoleMissing"


def test_a_partys_role_and_right_are_corrected_at_once(driver: Driver) -> None:
    case = driver.assigned()
    know(driver)
    party_id = joined(driver, case)
    requested = CorrectParty(party_id=party_id, role="UTF", right="contribute")
    view = driver.request(requested, CASEWORKER)
    assert (view.parties[-1].role, driver.look(case, PRO).standing) == ("UTF", "contribute")
    assert driver.published("party_corrected")[0]["parties"] == {"sluk": "contribute"}
    assert last_step(driver, case) == "correct_party"
    driver.request(requested, CASEWORKER)
    assert len(driver.published("party_corrected")) == 1
    assert driver.refused(requested, OTHER_STAFF).code == "CaseInvitationNotFound"
    assert driver.refused(requested, ADMINISTRATOR).code == "RoleMissing"


def test_staff_cannot_correct_the_parties_of_a_draft(driver: Driver) -> None:
    draft = driver.draft()
    requested = CorrectParty(party_id=joined(driver, draft), role="UTF", right="contribute")
    assert driver.refused(requested, CASEWORKER).code == "CaseNotFound"
    assert driver.look(draft, PRO).standing == "read"
