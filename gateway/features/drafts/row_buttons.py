"""No-JavaScript buttons of repeating field groups: add a row, remove one, look up an address."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from fastapi import Request

from gateway.features.addresses.form_rows import (
    LOOK,
    PICK,
    AddressLookup,
    choose_address,
    look_up_address,
)
from gateway.ui.form_fields import group_rows, property_rows
from gateway.ui.forms import PostedForm
from gateway.ui.property_points import NUMBERS
from services.cases.contract.types.catalogue import FieldView


@dataclass(frozen=True)
class PressedRows:
    """A field's rows after a row button was pressed, and any address lookup result."""

    name: str
    rows: list[dict[str, str]]
    lookup: AddressLookup | None = None
    picked: bool = False
    """Whether an address was chosen, so that the rows are complete and can be saved."""
    removed: bool = False


async def press_row_button(
    request: Request, form: PostedForm, fields: Iterable[FieldView]
) -> PressedRows | None:
    """Apply a row button, or return None if another button was pressed.

    The values are `add:field`, `remove:field:row`, `look:field:row` and `pick:field:row:hit`.
    """
    move, _, rest = form.text("go").partition(":")
    name, _, which = rest.partition(":")
    view = next((each for each in fields if each.name == name), None)
    if view is None or move not in ("add", "remove", LOOK, PICK):
        return None
    rows = group_rows(form, view)
    if move == "add":
        return PressedRows(name, [*rows, {}])
    if move == "remove":
        return PressedRows(
            name, [row for at, row in enumerate(rows) if str(at) != which] or [{}], removed=True
        )
    if move == PICK:
        return PressedRows(name, choose_address(which, rows), picked=True)
    at = int(which) if which.isdigit() and int(which) < len(rows) else 0
    found = await look_up_address(request, name, at, rows[at]) if rows else None
    return PressedRows(name, rows or [{}], found)


async def look_up_unchosen(
    request: Request, form: PostedForm, fields: Iterable[FieldView]
) -> AddressLookup | None:
    """Look up the first property row that has an address but lacks its cadastral numbers."""
    for view in fields:
        rows = property_rows(form, view.name) if view.type == "properties" else []
        for at, row in enumerate(rows):
            if row.get("address") and not all(row.get(part) for part in NUMBERS):
                return await look_up_address(request, view.name, at, row)
    return None
