"""Idempotent system imports of utilities, firms and people."""

from __future__ import annotations

from services.chassis.db.transaction import begin
from services.identity.contract.errors import FirmNotFound, UnknownUtility, WeakPassword
from services.identity.contract.operations.firms import ImportFirm, ListFirms
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.operations.utilities import ConfigureUtility, ListUtilities
from services.identity.contract.types.utilities import UtilityView
from services.identity.store import people
from tests.storage.identity.driver import BERGEN, NORA, ORGNR, SYSTEM, TRAINING, Driver, new_firm


def test_utilities_are_listed_and_changes_are_published(driver: Driver) -> None:
    listed = driver.request(ListUtilities()).items
    assert [(row.utility, row.training) for row in listed] == [(BERGEN, False), (TRAINING, True)]
    assert len(driver.published("utility_configured")) == 2
    driver.utilities()
    assert len(driver.published("utility_configured")) == 2
    view = UtilityView(utility=BERGEN, name="Bergen VA", short_name="BV", duty_phone="+4712345678")
    driver.request(ConfigureUtility(view=view), SYSTEM)
    assert driver.published("utility_configured")[-1]["name"] == "Bergen VA"


def test_imported_firm_is_approved_once_and_changes_are_published(driver: Driver) -> None:
    firm_id = driver.firm()
    assert driver.firm() == firm_id
    [reported] = driver.published("firm_approved")
    assert (reported["firm_id"], reported["revision"]) == (firm_id, 1)
    assert driver.published("firm_changed") == []
    driver.firm(firm={"name": "Muffe Krane og Sønner AS"})
    [changed] = driver.published("firm_changed")
    assert (changed["name"], changed["revision"]) == ("Muffe Krane og Sønner AS", 2)


def test_pending_imported_firm_is_approved_by_a_later_import(driver: Driver) -> None:
    driver.firm(status="waiting")
    assert len(driver.published("firm_registered")) == 1
    driver.firm()
    assert len(driver.published("firm_approved")) == 1
    driver.firm(status="waiting")
    assert len(driver.published("firm_registered")) == 1
    assert [row.status for row in driver.request(ListFirms(), driver.registrar()).items] == [
        "approved"
    ]


def test_import_does_not_overwrite_a_persons_own_changes(driver: Driver) -> None:
    driver.firm()
    person_id = driver.person()
    assert driver.person(NORA.upper(), mobile="+4799900099") == person_id
    assert len(driver.published("person_changed")) == 1
    assert driver.published("person_changed")[0]["mobile"] == "+4799900001"
    driver.person(firm_roles=("reader",))
    newest = driver.published("person_changed")[-1]
    assert (newest["revision"], newest["firms"][0]["roles"]) == (2, ["reader"])


def test_staff_positions_are_published_per_utility(driver: Driver) -> None:
    driver.person("saks@vann.example", orgnr=None, staff_roles=("caseworker", "approver"))
    [reported] = driver.published("person_changed")
    assert reported["posts"] == [{"utility": BERGEN, "roles": ["approver", "caseworker"]}]
    assert (reported["staff_of"], reported["staff_roles"]) == ([BERGEN], ["approver", "caseworker"])


def test_a_person_without_a_password_cannot_log_in(driver: Driver) -> None:
    driver.firm()
    request = ImportPerson(utility=BERGEN, name="Ole Oppdiktet", email=NORA, firm_orgnr=ORGNR)
    driver.request(request, SYSTEM)
    with begin(SYSTEM) as work:
        person = people.find_by_email(work.session, NORA)
        assert person is not None
        assert person.password is None
    driver.person(mobile="+4799900099")
    assert driver.published("person_changed")[-1]["mobile"] is None, "a later import adds no way in"


def test_invalid_imports_are_rejected(driver: Driver) -> None:
    lost = ImportFirm(utility="atlantis", orgnr=ORGNR, firm=new_firm(), professions=["rorlegger"])
    assert isinstance(driver.refused(lost, SYSTEM), UnknownUtility)
    person = {"name": "Nora Nordvik", "email": NORA}
    nowhere = ImportPerson(utility="atlantis", **person)
    assert isinstance(driver.refused(nowhere, SYSTEM), UnknownUtility)
    homeless = ImportPerson(utility=BERGEN, firm_orgnr=ORGNR, **person)
    assert isinstance(driver.refused(homeless, SYSTEM), FirmNotFound)
    weak = ImportPerson(utility=BERGEN, password="Passord1234", **person)
    assert isinstance(driver.refused(weak, SYSTEM), WeakPassword)
    view = driver.request(ListUtilities()).items[0].model_copy(update={"professions": ["dykker"]})
    [error] = driver.refused(ConfigureUtility(view=view), SYSTEM).errors
    assert error.field == "professions"
