"""Operator portal pages for the utility's webhooks."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.webhooks import pages
from gateway.platform.session import Caller, operator
from gateway.ui.forms import on_refusal
from gateway.ui.routes import operator_pages

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]
PATH = pages.ADDRESSES["operator"]


@router.get(PATH)
async def show_webhooks(request: Request, caller: Administrator) -> Response:
    """List the webhooks and show the form for a new one."""
    return await pages.show_list(request, caller)


@router.post(PATH)
@on_refusal(show_webhooks)
async def create_webhook(request: Request, caller: Administrator) -> Response:
    """Create a webhook and show its secret once."""
    return await pages.create(request, caller)


@router.get(PATH + "/{webhook_id}")
async def show_webhook(request: Request, caller: Administrator, webhook_id: str) -> Response:
    """Show a webhook and its delivery log."""
    return await pages.show_one(request, caller, webhook_id)


@router.post(PATH + "/{webhook_id}")
@on_refusal(show_webhook)
async def act_on_webhook(request: Request, caller: Administrator, webhook_id: str) -> Response:
    """Test, pause, resume or delete a webhook, replace its secret, or replay a delivery."""
    return await pages.act(request, caller, webhook_id)
