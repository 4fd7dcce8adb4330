"""Contact point validation."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from services.notify.contact_points.rules import editors_of, ensure_reachable, ensure_removable
from services.notify.contract.errors import ContactUnreachable, EmergencyNumberStays
from services.notify.contract.types.contacts import NewContactPoint


def point(purpose: str = "project", **fields: str) -> NewContactPoint:
    return NewContactPoint.model_validate({"purpose": purpose, "name": "Kari", **fields})


@pytest.mark.parametrize(
    ("field", "wrong", "code"),
    [
        ("phone", "ring meg", "phone_invalid"),
        ("phone", "5550002", "phone_invalid"),
        ("phone", "555000211", "phone_invalid"),
        ("email", "kari.vann.example", "string_pattern_mismatch"),
        ("name", "K", "string_too_short"),
        ("name", "K" * 121, "string_too_long"),
        ("name", "Kari 01819000049", "national_id"),
        ("hours", "8" * 101, "string_too_long"),
        ("purpose", "zone", "literal_error"),
    ],
)
def test_invalid_values_get_field_errors(field: str, wrong: str, code: str) -> None:
    with pytest.raises(ValidationError) as refused:
        NewContactPoint.model_validate({"purpose": "project", "name": "Kari", field: wrong})
    assert [(error["loc"], error["type"]) for error in refused.value.errors()] == [((field,), code)]


def test_contact_point_needs_a_phone_or_email() -> None:
    ensure_reachable(point(phone="55500021"))
    ensure_reachable(point(email="kari@vann.example"))
    with pytest.raises(ContactUnreachable):
        ensure_reachable(point(hours="08-15"))


def test_emergency_contact_needs_a_phone_and_cannot_be_removed() -> None:
    ensure_reachable(point("emergency", phone="110"))
    with pytest.raises(EmergencyNumberStays):
        ensure_reachable(point("emergency", email="vakt@vann.example"))
    with pytest.raises(EmergencyNumberStays):
        ensure_removable("emergency")
    ensure_removable("project")


def test_editing_roles_depend_on_the_purpose() -> None:
    assert "editor" not in editors_of("emergency")
    assert "duty_officer" not in editors_of("portal_help")
    assert all("administrator" in editors_of(each) for each in ("emergency", "portal_help"))
