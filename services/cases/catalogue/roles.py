"""Assigns each field of a case type its role."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.roles import ROLES
from services.cases.domain.roles import Roles

_FORMER_NAMES = {"fitted_on": "done_on", "temporary_until": "period_end", "until": "period_end"}
_FORMER_METER = {"meter_number": "old_meter_number", "meter_reading": "old_meter_reading"}
"""How forms from before 0.6 name the meter that is taken down, if they have both fields."""


def assign(fields: Sequence[FieldView]) -> dict[str, str]:
    """Return the role of each field that has one, by name.

    A field that declares none has the role that it is named after, if that is free and fits.
    """
    names = {field.name for field in fields}
    former = _FORMER_NAMES | (_FORMER_METER if _FORMER_METER.keys() <= names else {})
    by_type = {"properties": "properties", "case": "followed_case"}
    claims = [
        *((field, field.role) for field in fields),
        *((field, former.get(field.name, field.name)) for field in fields),
        *((field, by_type.get(field.type, "")) for field in fields),
    ]
    roles: dict[str, str] = {}
    for field, role in claims:
        if field.type in ROLES.get(role, ()) and role not in roles.values():
            roles.setdefault(field.name, role)
    return roles


def of_fields(fields: Sequence[FieldView]) -> Roles:
    """Return the translation for fields whose roles are assigned."""
    taken = {x.name: "" for x in fields if x.name in ROLES and x.role != x.name}
    return Roles(taken | {x.role: x.name for x in fields if x.role not in ("", x.name)})
