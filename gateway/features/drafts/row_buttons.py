"""No-JavaScript buttons of repeating field groups: add a row, remove one, look up an address."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from fastapi import Request

from gateway.features.addresses.form_rows import (
    LOOK,
    PICK,
    AddressLookup,
    choose_address,
    complete_rows,
    look_up_address,
)
from gateway.platform.session import Caller
from gateway.ui.form_fields import filled_rows, group_rows, property_rows
from gateway.ui.forms import PostedForm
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
    request: Request, caller: Caller, form: PostedForm, fields: Iterable[FieldView]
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
    rows, lookup = await look_up_address(request, caller, name, at, rows or [{}])
    return PressedRows(name, rows, lookup, picked=lookup is None)


async def complete_properties(
    request: Request,
    caller: Caller,
    form: PostedForm,
    fields: Iterable[FieldView],
    values: dict[str, Any],
) -> AddressLookup | None:
    """Add the cadastral numbers of exactly matched addresses to the posted `values`.

    Returns the search result for the first address without an exact match.
    """
    unresolved = None
    for view in fields:
        if view.type == "properties" and values.get(view.name):
            posted = [row for row in property_rows(form, view.name) if filled_rows([row])]
            rows, lookup = await complete_rows(request, caller, view.name, posted)
            values[view.name] = filled_rows(rows)
            unresolved = unresolved or lookup
    return unresolved
