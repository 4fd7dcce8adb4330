"""Operator portal pages that preview every message template the portal sends."""

from __future__ import annotations

from typing import Annotated, get_args

from fastapi import Query, Request, Response

from gateway.platform.session import Caller, operator
from gateway.ui.delivery_labels import sent_message
from gateway.ui.forms import validate
from gateway.ui.page import features_off, page
from gateway.ui.routes import operator_pages
from services.notify.contract.operations.deliveries import ListMessages, PreviewMessage
from services.notify.contract.types.deliveries import MessageTopic

router = operator_pages()
Staff = Annotated[Caller, operator()]
PREFIXES = {
    "duty_centre": ("incident", "shift_", "swap_", "test_", "report_", "text_answer"),
    "orders": ("order_", "inspection_", "turn_on_", "shut_off_", "urgent_", "application_owed"),
    "seminars": ("seminar_",),
    "news": ("news_",),
    "owner_links": ("owner_",),
    "address_alerts": ("public_notice_",),
    "problem_reports": ("issue_",),
}
"""How the keys of a module's messages begin."""


@router.get("/meldinger")
async def show_messages(
    request: Request, caller: Staff, q: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """List the messages that this utility sends, by topic. `q` matches their names and texts."""
    every = await caller.call(ListMessages())
    in_text = (await caller.call(validate(ListMessages, {"q": q}))).items if q else []
    off = features_off(request, caller)
    unused = tuple(prefix for module in off for prefix in PREFIXES.get(module, ()))
    named = [
        (sent_message(each.key, caller.language), each.model_copy(update={"channels": channels}))
        for each in every.templates
        if not each.key.startswith(unused)
        and (channels := [channel for channel in each.channels if channel not in off])
    ]
    found = [
        (name, each)
        for name, each in sorted(named, key=lambda pair: pair[0].casefold())
        if each.key in in_text or all(word in name.casefold() for word in q.casefold().split())
    ]
    topics = [
        (topic, rows)
        for topic in get_args(MessageTopic)
        if (rows := [(name, each) for name, each in found if each.topic == topic])
    ]
    return await page(request, caller, "operator/messages.html", topics=topics, q=q)


@router.get("/meldinger/{key}")
async def show_message(request: Request, caller: Staff, key: str) -> Response:
    """Preview a message template in each language and channel, with sample data."""
    message = await caller.call(PreviewMessage(key=key))
    texts = [each for each in message.texts if each.channel not in features_off(request, caller)]
    message = message.model_copy(update={"texts": texts})
    name = sent_message(key, caller.language)
    return await page(request, caller, "operator/message.html", message=message, name=name)
