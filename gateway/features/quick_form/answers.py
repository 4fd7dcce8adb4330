"""Reads the answers of a posted one-page form, and looks up its property."""

from __future__ import annotations

from typing import Any

from fastapi import Request

from gateway.features.addresses.form_rows import PICK, AddressLookup, choose_address, pick_value
from gateway.features.drafts.row_buttons import complete_properties, press_row_button
from gateway.features.drafts.step_files import drop_file
from gateway.features.quick_form.layout import page_fields
from gateway.platform.addresses.models import AddressHit
from gateway.platform.session import Caller
from gateway.ui.form_fields import filled_rows, read_field
from gateway.ui.forms import PostedForm
from services.cases.contract.meanings import affected, redefined
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.types.catalogue import CaseTypeView

MAX_METRES = 30
"""Greatest distance between a position and the address point that it is taken to mean."""


async def read_answers(
    request: Request, caller: Caller, form: PostedForm, case_type: CaseTypeView
) -> dict[str, Any]:
    """Return the posted answers, with the cadastral number of an unambiguous address or position.

    A form that was filled in offline or without JavaScript has only the address or position.
    """
    fields = page_fields(case_type)
    values = {view.name: read_field(form, view) for view in fields if not view.touches}
    drop_file(values, form.text("go"))
    if pressed := await press_row_button(request, caller, form, fields):
        return {**values, pressed.name: filled_rows(pressed.rows)}
    lookup = await complete_properties(request, caller, form, fields, values)
    if lookup and (hit := _located(lookup, form.text("accuracy"))):
        which = pick_value(lookup.name, lookup.at, hit).removeprefix(f"{PICK}:{lookup.name}:")
        values[lookup.name] = filled_rows(choose_address(which, values[lookup.name]))
    return values


async def outdated_answers(caller: Caller, form: PostedForm, case_type: CaseTypeView) -> list[str]:
    """Return the names of the posted answers whose question has changed since the page was shown.

    A device stores the page, and may post it long after a new version was published.
    """
    shown = form.text("type_version")[:9]
    if not shown.isdecimal() or int(shown) == case_type.version:
        return []
    request = GetCaseType(utility=caller.utility, code=case_type.code, version=int(shown))
    old = await caller.call(request)
    values = {view.name: read_field(form, view) for view in page_fields(old) if not view.touches}
    return affected(values, redefined(old, case_type))


def _located(lookup: AddressLookup, accuracy: str) -> AddressHit | None:
    hits = lookup.answer.items if lookup.answer else []
    is_known = accuracy.isdecimal() and len(accuracy) <= len(str(MAX_METRES))
    return clearly_nearest(hits, int(accuracy)) if is_known else None


def clearly_nearest(hits: list[AddressHit], accuracy: int) -> AddressHit | None:
    """Return the nearest hit if no other property can be nearer to the device's true position.

    `accuracy` is the radius of the position's uncertainty, in metres.
    """
    measured = sorted(
        ((hit.metres, hit) for hit in hits if hit.metres is not None), key=lambda each: each[0]
    )
    if not measured:
        return None
    metres, nearest = measured[0]
    rivals = (far for far, hit in measured if hit.property.plot != nearest.property.plot)
    is_clear = all(far - metres > 2 * accuracy for far in rivals)
    return nearest if is_clear and metres + accuracy <= MAX_METRES else None
