"""The webhook pages, which are the same in both portals but for their address."""

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from starlette.routing import BaseRoute

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.settings import Portal
from gateway.ui.forms import on_refusal, read_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import portal_pages
from services.chassis.messages import Command
from services.notify.contract.operations.webhooks import (
    CreateWebhook,
    DeleteWebhook,
    GetWebhook,
    ListWebhookDeliveries,
    ListWebhooks,
    PauseWebhook,
    ReplayWebhook,
    ResumeWebhook,
    RotateWebhookSecret,
    SendWebhookTest,
)
from services.notify.contract.types.webhooks import WebhookWithSecret

ADDRESSES = {"contractor": "/foretak/webhooks", "operator": "/webhooks"}
ACTIONS: dict[str, type[Command[Any]]] = {
    "test": SendWebhookTest,
    "pause": PauseWebhook,
    "resume": ResumeWebhook,
}
CONFIRMED = frozenset({*ACTIONS, "replay"})


def _routes(portal: Portal) -> list[BaseRoute]:
    pages, address = portal_pages(portal), ADDRESSES[portal]
    access = access_to(ListWebhooks, portal)

    @pages.get(address)
    async def show_webhooks(request: Request, caller: Annotated[Caller, access]) -> Response:
        """Show the owner's webhooks and the form for a new one."""
        return await page(
            request,
            caller,
            "shared/webhooks.html",
            address=address,
            webhooks=(await caller.call(ListWebhooks())).items,
            removed=request.query_params.get("utfort") == "delete",
        )

    @pages.get(address + "/{webhook_id}")
    async def show_webhook(
        request: Request, caller: Annotated[Caller, access], webhook_id: str
    ) -> Response:
        """Show a webhook's state and a page of its delivery log."""
        cursor = request.query_params.get("cursor", "")
        query = validate(ListWebhookDeliveries, {"webhook_id": webhook_id, "cursor": cursor})
        webhook, log = await asyncio.gather(
            caller.call(GetWebhook(webhook_id=webhook_id)), caller.call(query)
        )
        done = request.query_params.get("utfort", "")
        return await page(
            request,
            caller,
            "shared/webhook.html",
            address=address,
            webhook=webhook,
            log=log,
            done=done if done in CONFIRMED else "",
        )

    @pages.post(address)
    @on_refusal(show_webhooks)
    async def create_webhook(request: Request, caller: Annotated[Caller, access]) -> Response:
        """Create a webhook and show its secret."""
        form = await read_form(request)
        made = await submit(request, caller, CreateWebhook, **form.texts("name", "url"))
        return await _show_secret(request, caller, made)

    @pages.post(address + "/{webhook_id}")
    @on_refusal(show_webhook)
    async def act_on_webhook(
        request: Request, caller: Annotated[Caller, access], webhook_id: str
    ) -> Response:
        """Carry out the action of the button that was pressed."""
        form = await read_form(request)
        action = form.text("action")
        if action == "secret":
            rotated = await submit(request, caller, RotateWebhookSecret, webhook_id=webhook_id)
            return await _show_secret(request, caller, rotated)
        if action == "delete":
            await submit(request, caller, DeleteWebhook, webhook_id=webhook_id)
            return redirect(f"{address}?utfort=delete")
        if action == "replay":
            delivery_id = form.text("delivery_id")
            await submit(
                request, caller, ReplayWebhook, webhook_id=webhook_id, delivery_id=delivery_id
            )
        elif action in ACTIONS:
            await submit(request, caller, ACTIONS[action], webhook_id=webhook_id)
        else:
            raise PageNotFound
        return redirect(f"{address}/{webhook_id}?utfort={action}")

    return pages.routes


async def _show_secret(request: Request, caller: Caller, made: WebhookWithSecret) -> Response:
    address = ADDRESSES[caller.portal]
    return await page(
        request, caller, "shared/webhook_secret.html", status=201, address=address, made=made
    )


router = APIRouter(routes=[*_routes("contractor"), *_routes("operator")])
