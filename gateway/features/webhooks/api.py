"""API routes for webhooks: a firm's on the contractor portal, the utility's on the other."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId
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
)

router = resource("webhooks", *WRITES)
ONE = "/webhooks/{webhook_id}"

router.forward("GET", "/webhooks", ListWebhooks)
router.forward("POST", "/webhooks", CreateWebhook, 201)
router.forward("GET", ONE, GetWebhook)
router.forward("DELETE", ONE, DeleteWebhook, 204)
router.forward("POST", ONE + "/pause", PauseWebhook)
router.forward("POST", ONE + "/resume", ResumeWebhook)
router.forward("POST", ONE + "/secret", RotateWebhookSecret)
router.forward("POST", ONE + "/test", SendWebhookTest, 202)
router.forward("POST", ONE + "/replay", ReplayWebhook, 202)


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
