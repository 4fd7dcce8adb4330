"""Buttons of repeating groups, for browsers without scripts: a row more, a row less, an address."""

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
    """The rows of a field as the button leaves them, and what was looked up for one."""

    name: str
    rows: list[dict[str, str]]
    lookup: AddressLookup | None = None
    picked: bool = False
    """An address was chosen: the rows are whole, and can be saved."""
    removed: bool = False


async def press_row_button(
    request: Request, form: PostedForm, fields: Iterable[FieldView]
) -> PressedRows | None:
    """What `add:field`, `remove:field:row`, `look:field:row` or `pick:field:row:hit` does.

    None when another button was pressed.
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
    """For whoever wrote an address and went on without its numbers: the hits to choose from."""
    for view in fields:
        rows = property_rows(form, view.name) if view.type == "properties" else []
        for at, row in enumerate(rows):
            if row.get("address") and not all(row.get(part) for part in NUMBERS):
                return await look_up_address(request, view.name, at, row)
    return None
