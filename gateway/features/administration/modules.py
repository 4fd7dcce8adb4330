"""Switching of modules, which must not hide unfinished work."""

from __future__ import annotations

import asyncio

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.state import Gateway, gateway_of
from gateway.ui.forms import read_form, validate, with_idempotency_key
from gateway.ui.site_context import SiteContextCache
from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.types.enums import OrderStatus
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.modules import MODULES, Module, unavailable_modules
from services.identity.contract.operations.utilities import SetModules
from services.identity.contract.types.utilities import UtilityView
from services.notify.contract.operations.incidents import ListIncidents

_OPEN_ORDERS: list[OrderStatus] = ["sent", "accepted", "planned", "told", "started", "postponed"]


async def switch_modules(gateway: Gateway, caller: Caller, request: SetModules) -> UtilityView:
    """Save the choice. Raises InvalidRequest while incidents or orders are open."""
    closing, codes = {*request.off} - gateway.portals.modules_off(caller.utility), []
    if "duty_centre" in closing and (await caller.call(ListIncidents(open_only=True))).items:
        codes.append("incidents_open")
    if "orders" in closing:
        lists = ListOrders(status=_OPEN_ORDERS, limit=1), ListOrders(water_off=True, limit=1)
        if any(each.items for each in await asyncio.gather(*map(caller.call, lists))):
            codes.append("orders_open")
    if codes:
        raise InvalidRequest(errors=[FieldError(field="off", code=code) for code in codes])
    view = await caller.call(request)
    await gateway.part(SiteContextCache).refresh(caller.utility)
    return view


def available_modules(gateway: Gateway) -> list[Module]:
    """Return the modules that this site can offer."""
    return [x for x in MODULES if x not in unavailable_modules(gateway.settings.telephony)]


async def save_module_form(request: Request, caller: Caller) -> None:
    """Switch off the modules that are not ticked in the posted form."""
    form = await read_form(request)
    off = [each for each in MODULES if each not in form.all("modules")]
    chosen = validate(SetModules, {"off": off, "seen": form.data.get("seen")})
    await switch_modules(gateway_of(request), with_idempotency_key(caller, form), chosen)
