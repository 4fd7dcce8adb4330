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
from tests.storage.notify.desk import OTHER_UTILITY, UTILITY, Desk, staff

EDITOR, DUTY = staff("editor"), staff("duty_officer")
PUBLIC = ListContacts(utility=UTILITY)


def configured(desk: Desk, purpose: str, name: str = "Fra fila", **said: Any) -> None:
    """Configure a contact point, as the site's configuration file does."""
    facts = {"purpose": purpose, "name": name, "phone": "+4755567815", **said}
    point = NewContactPoint.model_validate(facts)
    desk.ask(ConfigureContact(utility=UTILITY, contact=point), Actor.system("seed"))


def point(purpose: str = "project", **said: Any) -> SetContact:
    """Build an editor's request to set a contact point."""
    facts = {"name": "Kari Kontakt", "phone": "55 50 00 21", **said}
    return SetContact.model_validate({"purpose": purpose, **facts})


def shown(desk: Desk, purpose: str) -> ContactPoint | None:
    """Return the public contact point for a purpose, if there is one."""
    found = desk.ask(PUBLIC).items
    return next((each for each in found if each.purpose == purpose), None)


def test_contact_points_are_ordered_by_purpose_and_scoped_to_the_utility(desk: Desk) -> None:
    for purpose in ("invoice", "project", "case_help", "portal_help"):
        configured(desk, purpose)
    configured(desk, "emergency")
    purposes = [each.purpose for each in desk.ask(PUBLIC).items]
    assert purposes == ["emergency", "portal_help", "case_help", "invoice", "project"]
    assert desk.ask(ListContacts(utility=OTHER_UTILITY)).items == []


def test_editors_change_is_public_immediately(desk: Desk) -> None:
    configured(desk, "project", "Prosjektet")
    answer = desk.ask(point(email="kari@vann.example", hours="08-15"), EDITOR)
    assert (answer.name, answer.phone) == ("Kari Kontakt", "+4755500021")
    assert shown(desk, "project") == answer
    assert answer.changed_at is not None
    assert desk.emitted("contact_point_changed") == [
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
    assert desk.ask(ListContacts(utility=OTHER_UTILITY)).items == []
    assert desk.trail("contact_configured") == [("contact_configured", {"purpose": "project"})]


def test_stale_update_is_rejected(desk: Desk) -> None:
    first = point(seen="nothing")
    opened = desk.ask(first, EDITOR).version
    assert desk.refused(first, EDITOR) == "Overtaken", "two set it for the first time"
    desk.ask(point(phone="55 50 00 99", seen=opened), EDITOR)
    assert desk.refused(point(hours="08-15", seen=opened), EDITOR) == "Overtaken"
    changed = shown(desk, "project")
    assert changed is not None
    assert changed.phone == "+4755500099"
    desk.ask(point(hours="08-15", seen=changed.version), EDITOR)


def test_reloading_the_file_does_not_undo_edits_or_removals(desk: Desk) -> None:
    configured(desk, "project")
    configured(desk, "invoice")
    configured(desk, "case_help", "Saker")
    desk.ask(point(), EDITOR)
    desk.ask(RemoveContact(purpose="invoice"), EDITOR)
    for purpose in ("project", "invoice"):
        configured(desk, purpose, "Fra fila igjen")
    configured(desk, "case_help", "Saker igjen")
    names = {each.purpose: each.name for each in desk.ask(PUBLIC).items}
    assert (names["project"], names["case_help"]) == ("Kari Kontakt", "Saker igjen")
    assert "invoice" not in names
    desk.ask(point("invoice"), EDITOR)
    assert shown(desk, "invoice") is not None


def test_removing_a_missing_contact_point_is_rejected(desk: Desk) -> None:
    configured(desk, "invoice")
    assert desk.refused(RemoveContact(purpose="project"), EDITOR) == "ContactNotFound"
    neighbour = staff("editor", utility=OTHER_UTILITY)
    assert desk.refused(RemoveContact(purpose="invoice"), neighbour) == "ContactNotFound"
    desk.ask(RemoveContact(purpose="invoice"), EDITOR)
    assert desk.refused(RemoveContact(purpose="invoice"), EDITOR) == "ContactNotFound"
    assert [told["removed"] for told in desk.emitted("contact_point_changed")] == [True]


def test_contact_point_needs_a_phone_or_email(desk: Desk) -> None:
    assert desk.refused(point(phone=""), EDITOR) == "ContactUnreachable"
    assert shown(desk, "project") is None
    desk.ask(point(phone="", email="kari@vann.example"), EDITOR)
    assert shown(desk, "project") is not None


def test_emergency_contact_defaults_to_the_duty_number(desk: Desk) -> None:
    number = "+4712345699"
    desk.hear(
        UtilityConfigured(
            utility_id=UTILITY, name="Eksempel", short_name="E", duty_phone=number, training=False
        )
    )
    assert shown(desk, "emergency") == ContactPoint(
        purpose="emergency", name="Eksempel", phone=number
    )
    configured(desk, "emergency", "Vaktsentralen", phone="+4755500099")
    found = shown(desk, "emergency")
    assert found is not None
    assert (found.name, found.phone) == ("Vaktsentralen", number), "one number, not two"
    desk.ask(point("emergency", phone="110"), DUTY)
    changed = shown(desk, "emergency")
    assert changed is not None
    assert changed.phone == "110", "what the duty centre has set goes before the utility's own"


def test_emergency_number_can_be_changed_but_not_removed(desk: Desk) -> None:
    for actor in (DUTY, staff("administrator")):
        assert desk.refused(point("emergency", phone=""), actor) == "EmergencyNumberStays"
        assert desk.refused(point("emergency", phone="", email="v@vann.example"), actor) == (
            "EmergencyNumberStays"
        )
    for actor in (EDITOR, staff("administrator")):
        assert desk.refused(RemoveContact(purpose="emergency"), actor) == "EmergencyNumberStays"
    desk.ask(point("emergency", phone="110"), DUTY)
    found = shown(desk, "emergency")
    assert found is not None
    assert found.phone == "110"


@pytest.mark.parametrize("role", ["editor", "caseworker", "auditor", "firm_registrar"])
def test_other_roles_cannot_set_the_emergency_contact(desk: Desk, role: str) -> None:
    assert desk.refused(point("emergency"), staff(role)) == "RoleMissing"


@pytest.mark.parametrize("role", ["duty_officer", "caseworker", "auditor"])
def test_only_editors_manage_the_other_contact_points(desk: Desk, role: str) -> None:
    assert desk.refused(point(), staff(role)) == "RoleMissing"
    assert desk.refused(RemoveContact(purpose="project"), staff(role)) == "RoleMissing"
    firm = Actor(audience="contractor", utility=UTILITY, roles=frozenset({"editor"}))
    assert desk.refused(point(), firm) == "RoleMissing"
