"""The page for API keys: a firm's on one portal, the utility's on the other."""

from typing import Annotated, Any, get_args

from fastapi import APIRouter, Request, Response
from starlette.routing import BaseRoute

from gateway.platform.session import Caller, access_to
from gateway.settings import Portal
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import portal_pages
from services.chassis.messages import Request as ServiceRequest
from services.identity.contract.operations.api_keys import (
    CreateApiKey,
    CreateUtilityKey,
    ListApiKeys,
    ListUtilityKeys,
    RevokeApiKey,
    RevokeUtilityKey,
)
from services.identity.contract.types.api_keys import ApiScope, UtilityScope

DAYS = (30, 90, 180, 365)


def _routes(portal: Portal, path: str, template: str) -> list[BaseRoute]:
    pages, is_firm = portal_pages(portal), portal == "contractor"
    listing = ListApiKeys if is_firm else ListUtilityKeys
    create = CreateApiKey if is_firm else CreateUtilityKey
    revoke = RevokeApiKey if is_firm else RevokeUtilityKey

    async def render(request: Request, caller: Caller, made: object = None) -> Response:
        query: ServiceRequest[Any] = listing()
        return await page(
            request,
            caller,
            template,
            status=201 if made else None,
            keys=(await caller.call(query)).items,
            made=made,
            removed=request.query_params.get("fjernet") == "1",
            scopes=get_args(ApiScope if is_firm else UtilityScope),
            days=DAYS,
        )

    @pages.get(path)
    async def show_keys(
        request: Request, caller: Annotated[Caller, access_to(listing)]
    ) -> Response:
        return await render(request, caller)

    @pages.post(path)
    @on_refusal(show_keys)
    async def create_key(
        request: Request, caller: Annotated[Caller, access_to(create)]
    ) -> Response:
        """Show the secret once. It is not stored."""
        form = await read_form(request)
        made = await submit(
            request,
            caller,
            create,
            name=form.text("name"),
            scopes=form.all("scopes"),
            valid_days=form.text("valid_days", str(DAYS[-1])),
        )
        return await render(request, caller, made)

    @pages.post(path + "/{key_id}/fjern")
    async def revoke_key(
        request: Request, caller: Annotated[Caller, access_to(revoke)], key_id: str
    ) -> Response:
        await submit(request, caller, revoke, key_id=key_id)
        return redirect(f"{path}?fjernet=1")

    return pages.routes


router = APIRouter(
    routes=[
        *_routes("contractor", "/foretak/api-nokler", "contractor/api_keys.html"),
        *_routes("operator", "/api-nokler", "operator/utility_keys.html"),
    ]
)
