"""API routes for subscribing to the public notices about an address."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.features.public_notices.subscribing import subscribe
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.notify.contract.operations.subscriptions import (
    ConfirmSubscription,
    EndSubscriptions,
    SubscribeToAddress,
)
from services.notify.contract.types.public_notices import PendingSubscription

router = resource("public notices", 409, 413)
_asked = from_body(
    SubscribeToAddress, fill={"utility": lambda c: c.utility, "language": lambda c: c.language}
)


@router.post(
    "/address-subscriptions", status_code=202, summary="Subscribe to the notices about an address"
)
async def subscribe_to_address(
    caller: Public, request: Annotated[SubscribeToAddress, _asked]
) -> PendingSubscription:
    """Send a code to `mobile` or a link to `email`. The response reveals no other subscription."""
    return await subscribe(caller, request)


@router.post(
    "/address-subscriptions/{subscription_id}/confirm",
    status_code=204,
    summary="Confirm a subscription to an address",
)
async def confirm_subscription(
    caller: Public,
    request: Annotated[ConfirmSubscription, from_body(ConfirmSubscription, "subscription_id")],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.delete(
    "/address-subscriptions/{secret}",
    status_code=204,
    summary="End a recipient's subscriptions with the token from a message",
)
async def end_subscriptions(
    caller: Public, request: Annotated[EndSubscriptions, from_body(EndSubscriptions, "secret")]
) -> Response:
    await caller.call(request)
    return Response(status_code=204)
