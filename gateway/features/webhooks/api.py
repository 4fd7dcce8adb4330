"""API routes for webhooks: a firm's on the contractor portal, the utility's on the other."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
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
from services.notify.contract.types.webhooks import (
    WebhookDeliveries,
    WebhookDeliveryState,
    WebhookDeliveryView,
    WebhookReplay,
    Webhooks,
    WebhookView,
    WebhookWithSecret,
)

router = resource("webhooks", *WRITES)
ONE = "/webhooks/{webhook_id}"


@router.get("/webhooks", summary="List the firm's or the utility's webhooks")
async def list_webhooks(caller: Annotated[Caller, access_to(ListWebhooks)]) -> Webhooks:
    return await caller.call(ListWebhooks())


@router.post(
    "/webhooks", status_code=201, summary="Create a webhook; its secret is returned only once"
)
async def create_webhook(
    caller: Annotated[Caller, access_to(CreateWebhook)],
    request: Annotated[CreateWebhook, from_body(CreateWebhook)],
) -> WebhookWithSecret:
    return await caller.call(request)


@router.get(ONE, summary="Get a webhook and its state")
async def get_webhook(
    caller: Annotated[Caller, access_to(GetWebhook)], webhook_id: PathId
) -> WebhookView:
    return await caller.call(GetWebhook(webhook_id=webhook_id))


@router.delete(ONE, status_code=204, summary="Delete a webhook and its delivery log")
async def delete_webhook(
    caller: Annotated[Caller, access_to(DeleteWebhook)], webhook_id: PathId
) -> Response:
    await caller.call(DeleteWebhook(webhook_id=webhook_id))
    return Response(status_code=204)


@router.post(ONE + "/pause", summary="Stop sending; changes are still queued")
async def pause_webhook(
    caller: Annotated[Caller, access_to(PauseWebhook)], webhook_id: PathId
) -> WebhookView:
    return await caller.call(PauseWebhook(webhook_id=webhook_id))


@router.post(ONE + "/resume", summary="Send everything that is queued now, and renew for a year")
async def resume_webhook(
    caller: Annotated[Caller, access_to(ResumeWebhook)], webhook_id: PathId
) -> WebhookView:
    return await caller.call(ResumeWebhook(webhook_id=webhook_id))


@router.post(
    ONE + "/secret", summary="Replace the secret; the previous one also signs for 24 hours"
)
async def rotate_webhook_secret(
    caller: Annotated[Caller, access_to(RotateWebhookSecret)], webhook_id: PathId
) -> WebhookWithSecret:
    return await caller.call(RotateWebhookSecret(webhook_id=webhook_id))


@router.post(ONE + "/test", status_code=202, summary="Send a test message; the log has the result")
async def send_webhook_test(
    caller: Annotated[Caller, access_to(SendWebhookTest)], webhook_id: PathId
) -> WebhookDeliveryView:
    return await caller.call(SendWebhookTest(webhook_id=webhook_id))


@router.post(
    ONE + "/replay", status_code=202, summary="Send one delivery again, or all since a time"
)
async def replay_webhook(
    caller: Annotated[Caller, access_to(ReplayWebhook)],
    request: Annotated[ReplayWebhook, from_body(ReplayWebhook, "webhook_id")],
) -> WebhookReplay:
    return await caller.call(request)


@router.get(ONE + "/deliveries", summary="List a webhook's deliveries, newest first")
async def list_webhook_deliveries(
    caller: Annotated[Caller, access_to(ListWebhookDeliveries)],
    webhook_id: PathId,
    state: WebhookDeliveryState | None = None,
    cursor: Annotated[str, Query(max_length=200)] = "",
) -> WebhookDeliveries:
    return await caller.call(
        ListWebhookDeliveries(webhook_id=webhook_id, state=state, cursor=cursor)
    )
