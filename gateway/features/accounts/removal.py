"""The page that shows what a user holds before they are removed, and what its form revokes."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any, get_args

from fastapi import Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from gateway.ui.page import page
from services.cases.contract.operations import housekeeping as cases
from services.cases.contract.readers import FIRM_WRITERS
from services.chassis.messages import Request as ServiceRequest
from services.chassis.messages.holdings import Holding, HoldingKind
from services.identity.contract.operations import housekeeping as identity
from services.identity.contract.operations.api_keys import RevokeApiKey, RevokeUtilityKey
from services.identity.contract.operations.screens import EndScreen
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.users import ListUsers
from services.identity.contract.types.users import StaffRow, UserRow
from services.notify.contract.operations import housekeeping as notify
from services.notify.contract.operations.webhooks import DeleteWebhook

KINDS = get_args(HoldingKind)


async def removal_page(request: Request, caller: Caller, person_id: str) -> Response:
    """Show what the person holds, and the colleagues who can take over. Raises PageNotFound."""
    firm_id = _firm_of(request, caller)
    found = await _list_members(caller, firm_id, person_id=person_id)
    if not found:
        raise PageNotFound
    roles = FIRM_WRITERS if firm_id else ("caseworker",)
    held = await list_holdings(caller, person_id, firm_id)
    colleagues = [await _list_members(caller, firm_id, role=x, state="active") for x in roles]
    return await page(
        request,
        caller,
        "shared/removal.html",
        user=found[0],
        at=request.url.path.removesuffix("/fjern"),
        held={kind: of_kind for kind in KINDS if (of_kind := [x for x in held if x.kind == kind])},
        successors={x.person_id: x.name for each in colleagues for x in each if x != found[0]},
        may_revoke=firm_id == caller.actor.firm_id,
    )


async def revoke(request: Request, caller: Caller, person_id: str, form: PostedForm) -> None:
    """Revoke the chosen keys, webhooks and wall displays that the person still holds."""
    firm_id = _firm_of(request, caller)
    is_asked = any(name.startswith("revoke_") for name in form.data)
    if not is_asked or firm_id != caller.actor.firm_id:
        return
    for each in await list_holdings(caller, person_id, firm_id):
        if each.id in form.all(f"revoke_{each.kind}") and (ending := _ending(each, firm_id)):
            await caller.call(ending)


async def list_holdings(caller: Caller, person_id: str, firm_id: str) -> list[Holding]:
    asked = (
        x.ListHoldings(person_id=person_id, firm_id=firm_id) for x in (cases, identity, notify)
    )
    return [
        each for found in await asyncio.gather(*map(caller.call, asked)) for each in found.items
    ]


def _ending(held: Holding, firm_id: str) -> ServiceRequest[Any] | None:
    if held.kind == "api_key":
        return RevokeApiKey(key_id=held.id) if firm_id else RevokeUtilityKey(key_id=held.id)
    if held.kind == "webhook":
        return DeleteWebhook(webhook_id=held.id)
    return EndScreen(screen_id=held.id) if held.kind == "screen" else None


def _firm_of(request: Request, caller: Caller) -> str:
    """Return the firm that the address is about, or "" for the staff."""
    return str(request.path_params.get("firm_id", caller.actor.firm_id))


async def _list_members(
    caller: Caller, firm_id: str, **wanted: Any
) -> Sequence[UserRow | StaffRow]:
    if firm_id:
        return (await caller.call(ListUsers(firm_id=firm_id, limit=100, **wanted))).items
    return (await caller.call(ListStaff(limit=100, **wanted))).items
