"""Operator portal pages that preview every message template the portal sends."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, operator
from gateway.ui.delivery_labels import sent_message
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.notify.contract.operations.deliveries import ListMessages, PreviewMessage

router = operator_pages()
Staff = Annotated[Caller, operator()]


@router.get("/meldinger")
async def show_messages(request: Request, caller: Staff) -> Response:
    """List the message templates by name."""
    keys = (await caller.call(ListMessages())).items
    named = sorted(((sent_message(key, caller.language), key) for key in keys), key=_by_name)
    return await page(request, caller, "operator/messages.html", named=named)


@router.get("/meldinger/{key}")
async def show_message(request: Request, caller: Staff, key: str) -> Response:
    """Preview a message template in each language and channel, with sample data."""
    message = await caller.call(PreviewMessage(key=key))
    name = sent_message(key, caller.language)
    return await page(request, caller, "operator/message.html", message=message, name=name)


def _by_name(named: tuple[str, str]) -> str:
    return named[0].casefold()
