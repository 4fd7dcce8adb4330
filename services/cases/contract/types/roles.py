"""The roles by which the portal finds a form's answers. See docs/case-types.md."""

from __future__ import annotations

from services.cases.contract.types.enums import FieldType

_TEXT: frozenset[FieldType] = frozenset({"text", "long_text"})
_CHOICE: frozenset[FieldType] = frozenset({"choice", "choices"})
_NUMBER: frozenset[FieldType] = frozenset({"number"})
_DATE: frozenset[FieldType] = frozenset({"date"})
_YES_NO: frozenset[FieldType] = frozenset({"yes_no"})

PLAIN_ROLES: dict[str, frozenset[FieldType]] = {
    **dict.fromkeys(("old_meter_number", "new_meter_number", "meter_number"), _TEXT),
    **dict.fromkeys(("old_meter_reading", "new_meter_reading", "separator_size"), _NUMBER),
    **dict.fromkeys(("done_on", "period_end"), _DATE),
    **dict.fromkeys(("stop_fees", "needs_dispensation"), _YES_NO),
    **dict.fromkeys(("order_number", "separator_make"), _TEXT),
}
"""The roles that any question of a fitting type can have, which the form editor offers."""

ROLES: dict[str, frozenset[FieldType]] = {
    **PLAIN_ROLES,
    "properties": frozenset({"properties"}),
    "followed_case": frozenset({"case"}),
    "route": frozenset({"line"}),
    **dict.fromkeys(("pipes", "firms"), frozenset({"rows"})),
    **dict.fromkeys(("planned_start", "planned_end", "takeover_date", "adk1_date"), _DATE),
    **dict.fromkeys(("is_urgent", "is_done", "wants_delay"), _YES_NO),
    **dict.fromkeys(("outlet_east", "outlet_north", "pipe_dimension", "hydrants"), _NUMBER),
    **dict.fromkeys(
        ("meter_work", "meter_size", "meter_use", "building_kind", "order_kind"), _CHOICE
    ),
    **dict.fromkeys(("outlet_zone", "pipe_services", "pipe_material", "changed_parts"), _CHOICE),
    **dict.fromkeys(("owner_kind", "qualification"), _CHOICE),
    **dict.fromkeys(("description", "place_description", "urgent_reason", "own_reference"), _TEXT),
    **dict.fromkeys(("owner_name", "owner_contact", "owner_address", "plumber_name"), _TEXT),
    **dict.fromkeys(("business_name", "business_contact", "responsible_name"), _TEXT),
    "adk1_number": _TEXT,
    **dict.fromkeys(("owner_orgnr", "business_orgnr", "plumber_orgnr"), _TEXT | {"orgnr"}),
    **dict.fromkeys(("owner_email", "business_email"), _TEXT | {"email"}),
    **dict.fromkeys(("owner_mobile", "responsible_mobile"), _TEXT | {"mobile"}),
}
"""The field types that can have each role."""
