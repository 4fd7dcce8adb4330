"""Contact points: listed by purpose and set by editors. The emergency contact always exists."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor
from services.identity.contract.events.utilities import UtilityConfigured
from services.notify.contract.operations.contacts import (
    ConfigureContact,
    ListContacts,
    RemoveContact,
    SetContact,
)
from services.notify.contract.types.contacts import ContactPoint, NewContactPoint
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff

EDITOR, DUTY = staff("editor"), staff("duty_officer")
PUBLIC = ListContacts(utility=UTILITY)


def configured(driver: Driver, purpose: str, name: str = "Fra fila", **fields: Any) -> None:
    """Configure a contact point, as the site's configuration file does."""
    facts = {"purpose": purpose, "name": name, "phone": "+4755567815", **fields}
    point = NewContactPoint.model_validate(facts)
    driver.request(ConfigureContact(utility=UTILITY, contact=point), Actor.system("seed"))


def point(purpose: str = "project", **fields: Any) -> SetContact:
    """Build an editor's request to set a contact point."""
    facts = {"name": "Kari Kontakt", "phone": "55 50 00 21", **fields}
    return SetContact.model_validate({"purpose": purpose, **facts})


def shown(driver: Driver, purpose: str) -> ContactPoint | None:
    """Return the public contact point for a purpose, if there is one."""
    found = driver.request(PUBLIC).items
    return next((each for each in found if each.purpose == purpose), None)


def test_contact_points_are_ordered_by_purpose_and_scoped_to_the_utility(driver: Driver) -> None:
    for purpose in ("invoice", "project", "case_help", "portal_help"):
        configured(driver, purpose)
    configured(driver, "emergency")
    purposes = [each.purpose for each in driver.request(PUBLIC).items]
    assert purposes == ["emergency", "portal_help", "case_help", "invoice", "project"]
    assert driver.request(ListContacts(utility=OTHER_UTILITY)).items == []


def test_editors_change_is_public_immediately(driver: Driver) -> None:
    configured(driver, "project", "Prosjektet")
    answer = driver.request(point(email="kari@vann.example", hours="08-15"), EDITOR)
    assert (answer.name, answer.phone) == ("Kari Kontakt", "+4755500021")
    assert shown(driver, "project") == answer
    assert answer.changed_at is not None
    assert driver.emitted("contact_point_changed") == [
        {
            "utility_id": UTILITY,
            "purpose": "project",
            "name": "Kari Kontakt",
            "phone": "+4755500021",
            "email": "kari@vann.example",
            "hours": "08-15",
            "removed": False,
        }
    ]
    assert driver.request(ListContacts(utility=OTHER_UTILITY)).items == []
    assert driver.audit_log("contact_configured") == [
        ("contact_configured", {"purpose": "project"})
    ]


def test_stale_update_is_rejected(driver: Driver) -> None:
    first = point(seen="nothing")
    opened = driver.request(first, EDITOR).version
    assert driver.refused(first, EDITOR) == "Overtaken", "two set it for the first time"
    driver.request(point(phone="55 50 00 99", seen=opened), EDITOR)
    assert driver.refused(point(hours="08-15", seen=opened), EDITOR) == "Overtaken"
    changed = shown(driver, "project")
    assert changed is not None
    assert changed.phone == "+4755500099"
    driver.request(point(hours="08-15", seen=changed.version), EDITOR)


def test_reloading_the_file_does_not_undo_edits_or_removals(driver: Driver) -> None:
    configured(driver, "project")
    configured(driver, "invoice")
    configured(driver, "case_help", "Saker")
    driver.request(point(), EDITOR)
    driver.request(RemoveContact(purpose="invoice"), EDITOR)
    for purpose in ("project", "invoice"):
        configured(driver, purpose, "Fra fila igjen")
    configured(driver, "case_help", "Saker igjen")
    names = {each.purpose: each.name for each in driver.request(PUBLIC).items}
    assert (names["project"], names["case_help"]) == ("Kari Kontakt", "Saker igjen")
    assert "invoice" not in names
    driver.request(point("invoice"), EDITOR)
    assert shown(driver, "invoice") is not None


def test_removing_a_missing_contact_point_is_rejected(driver: Driver) -> None:
    configured(driver, "invoice")
    assert driver.refused(RemoveContact(purpose="project"), EDITOR) == "ContactNotFound"
    neighbour = staff("editor", utility=OTHER_UTILITY)
    assert driver.refused(RemoveContact(purpose="invoice"), neighbour) == "ContactNotFound"
    driver.request(RemoveContact(purpose="invoice"), EDITOR)
    assert driver.refused(RemoveContact(purpose="invoice"), EDITOR) == "ContactNotFound"
    assert [reported["removed"] for reported in driver.emitted("contact_point_changed")] == [True]


def test_contact_point_needs_a_phone_or_email(driver: Driver) -> None:
    assert driver.refused(point(phone=""), EDITOR) == "ContactUnreachable"
    assert shown(driver, "project") is None
    driver.request(point(phone="", email="kari@vann.example"), EDITOR)
    assert shown(driver, "project") is not None


def test_emergency_contact_defaults_to_the_duty_number(driver: Driver) -> None:
    number = "+4712345699"
    driver.consume(
        UtilityConfigured(
            utility_id=UTILITY, name="Eksempel", short_name="E", duty_phone=number, training=False
        )
    )
    assert shown(driver, "emergency") == ContactPoint(
        purpose="emergency", name="Eksempel", phone=number
    )
    configured(driver, "emergency", "Vaktsentralen", phone="+4755500099")
    found = shown(driver, "emergency")
    assert found is not None
    assert (found.name, found.phone) == ("Vaktsentralen", number), "one number, not two"
    driver.request(point("emergency", phone="110"), DUTY)
    changed = shown(driver, "emergency")
    assert changed is not None
    assert changed.phone == "110", "what the duty centre has set goes before the utility's own"


def test_emergency_number_can_be_changed_but_not_removed(driver: Driver) -> None:
    for actor in (DUTY, staff("administrator")):
        assert driver.refused(point("emergency", phone=""), actor) == "EmergencyNumberStays"
        assert driver.refused(point("emergency", phone="", email="v@vann.example"), actor) == (
            "EmergencyNumberStays"
        )
    for actor in (EDITOR, staff("administrator")):
        assert driver.refused(RemoveContact(purpose="emergency"), actor) == "EmergencyNumberStays"
    driver.request(point("emergency", phone="110"), DUTY)
    found = shown(driver, "emergency")
    assert found is not None
    assert found.phone == "110"


@pytest.mark.parametrize("role", ["editor", "caseworker", "auditor", "firm_registrar"])
def test_other_roles_cannot_set_the_emergency_contact(driver: Driver, role: str) -> None:
    assert driver.refused(point("emergency"), staff(role)) == "RoleMissing"


@pytest.mark.parametrize("role", ["duty_officer", "caseworker", "auditor"])
def test_only_editors_manage_the_other_contact_points(driver: Driver, role: str) -> None:
    assert driver.refused(point(), staff(role)) == "RoleMissing"
    assert driver.refused(RemoveContact(purpose="project"), staff(role)) == "RoleMissing"
    firm = Actor(audience="contractor", utility=UTILITY, roles=frozenset({"editor"}))
    assert driver.refused(point(), firm) == "RoleMissing"
