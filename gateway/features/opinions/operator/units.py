"""Operator portal pages for the units that can be asked for an opinion."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.opinions import AddUnit, DeleteUnit, ListUnits, SetUnit

router = operator_pages()
Staff = Annotated[Caller, operator()]
Administrator = Annotated[Caller, access_to(AddUnit)]


@router.get("/enheter")
async def show_units(request: Request, caller: Staff) -> Response:
    units = await caller.call(ListUnits())
    return await page(request, caller, "operator/units.html", units=units, unit=None)


@router.post("/enheter")
@on_refusal(show_units)
async def add_unit(request: Request, caller: Administrator) -> Response:
    await submit(request, caller, AddUnit, **_read_unit(await read_form(request)))
    return redirect("/enheter")


@router.get("/enheter/{unit_id}")
async def show_unit(request: Request, caller: Administrator, unit_id: str) -> Response:
    units = await caller.call(ListUnits())
    unit = next((each for each in units.items if each.unit_id == unit_id), None)
    if unit is None:
        raise PageNotFound
    return await page(request, caller, "operator/unit.html", units=units, unit=unit)


@router.post("/enheter/{unit_id}")
@on_refusal(show_unit)
async def set_unit(request: Request, caller: Administrator, unit_id: str) -> Response:
    await submit(request, caller, SetUnit, unit_id=unit_id, **_read_unit(await read_form(request)))
    return redirect("/enheter")


@router.post("/enheter/{unit_id}/slett")
@on_refusal(show_units)
async def delete_unit(request: Request, caller: Administrator, unit_id: str) -> Response:
    await submit(request, caller, DeleteUnit, unit_id=unit_id)
    return redirect("/enheter")


def _read_unit(form: PostedForm) -> dict[str, Any]:
    return {**form.texts("name", "email"), "member_ids": form.all("member_ids")}
