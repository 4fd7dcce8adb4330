"""Sends and marks as read the messages on a case page."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.forms import read_form, validate, with_idempotency_key
from gateway.ui.uploads import upload_files
from services.cases.contract.operations.dialogue import ReadMessages, SendMessage
from services.cases.contract.types.dialogue import Dialogue

FIELDS = {"text": "message_text", "kind": "message_kind"}
"""Maps request fields to form fields, which are prefixed as other forms also have `text`."""


async def mark_messages_read(caller: Caller, case_id: str, shown: Dialogue | None) -> None:
    """Mark the displayed messages as read. A failure is ignored, so the page still renders."""
    unseen = [entry.number for entry in shown.items if not entry.seen] if shown else []
    if unseen:
        await or_none(caller.call(ReadMessages(case_id=case_id, up_to=max(unseen)), step="read"))


async def send_message(request: Request, caller: Caller, case_id: str) -> None:
    """Upload the form's files, then send its message. Service errors propagate."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    message = validate(
        SendMessage,
        {
            "case_id": case_id,
            "kind": form.text("message_kind", "question"),
            "text": form.text("message_text"),
        },
    )
    documents = form.all("message_documents") + await upload_files(
        request,
        caller,
        form.files("message_files"),
        case_id=case_id,
        answers="message",
        field="message_documents",
    )
    whole = form.request(
        SendMessage, {**message.model_dump(exclude_unset=True), "document_ids": documents}
    )
    await caller.call_with_retry(whole, "DocumentNotReady")
