"""API routes for subscribing to the public notices about an address."""

from __future__ import annotations

from typing import Annotated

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

router.forward("POST", "/address-subscriptions/{subscription_id}/confirm", ConfirmSubscription, 204)
router.forward("DELETE", "/address-subscriptions/{secret}", EndSubscriptions, 204)


@router.post(
    "/address-subscriptions", status_code=202, summary="Subscribe to the notices about an address"
)
async def subscribe_to_address(
    caller: Public, request: Annotated[SubscribeToAddress, _asked]
) -> PendingSubscription:
    """Send a code to `mobile` or a link to `email`. The response reveals no other subscription."""
    return await subscribe(caller, request)
