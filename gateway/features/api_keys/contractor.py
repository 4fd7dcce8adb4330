"""Contractor portal page for creating and revoking a firm's API keys."""

from __future__ import annotations

from typing import Annotated, get_args

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.identity.contract.operations.api_keys import CreateApiKey, ListApiKeys, RevokeApiKey
from services.identity.contract.types.api_keys import ApiScope, NewApiKey

router = contractor_pages()
FirmAdmin = Annotated[Caller, access_to(CreateApiKey)]
PATH = "/foretak/api-nokler"
DAYS = (30, 90, 180, 365)


@router.get(PATH)
async def show_api_keys(request: Request, caller: FirmAdmin) -> Response:
    """List the firm's active API keys and show the form for a new one."""
    return await _page(request, caller)


@router.post(PATH)
@on_refusal(show_api_keys)
async def create_api_key(request: Request, caller: FirmAdmin) -> Response:
    """Create an API key and show its secret once. The secret is not stored."""
    form = await read_form(request)
    made = await submit(
        request,
        caller,
        CreateApiKey,
        name=form.text("name"),
        scopes=form.all("scopes"),
        valid_days=form.text("valid_days", str(DAYS[-1])),
    )
    return await _page(request, caller, made)


@router.post(PATH + "/{key_id}/fjern")
async def revoke_api_key(request: Request, caller: FirmAdmin, key_id: str) -> Response:
    """Revoke an API key immediately."""
    await submit(request, caller, RevokeApiKey, key_id=key_id)
    return redirect(f"{PATH}?fjernet=1")


async def _page(request: Request, caller: Caller, made: NewApiKey | None = None) -> Response:
    return await page(
        request,
        caller,
        "contractor/api_keys.html",
        status=201 if made else None,
        keys=(await caller.call(ListApiKeys())).items,
        made=made,
        removed=request.query_params.get("fjernet") == "1",
        scopes=get_args(ApiScope),
        days=DAYS,
    )
