"""API routes for the messages between firm and utility on a case."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.dialogue import ListMessages, ReadMessages, SendMessage
from services.cases.contract.types.dialogue import Dialogue, DialogueEntry

router = resource("messages", *WRITES)

router.forward("POST", "/cases/{case_id}/messages/read", ReadMessages, 204)


@router.get(
    "/cases/{case_id}/messages", summary="List a case's latest messages in chronological order"
)
async def list_messages(
    caller: Annotated[Caller, access_to(ListMessages)],
    case_id: PathId,
    cursor: Annotated[str, Query(pattern=r"^[0-9]{0,9}$")] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 50,
) -> Dialogue:
    return await caller.call(ListMessages(case_id=case_id, cursor=cursor, limit=limit))


@router.post("/cases/{case_id}/messages", status_code=201, summary="Send a message on a case")
async def send_message(
    caller: Annotated[Caller, access_to(SendMessage)],
    request: Annotated[SendMessage, from_body(SendMessage, "case_id")],
) -> DialogueEntry:
    return await caller.call_with_retry(request, "DocumentNotReady")
