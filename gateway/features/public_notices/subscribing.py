"""Request a subscription to an address within the limits on codes and links."""

from __future__ import annotations

from dataclasses import replace

from gateway.platform.session import Caller
from services.chassis.ids import new_id
from services.identity.contract.operations.send_limits import ClaimResidentMessage
from services.notify.contract.operations.subscriptions import SubscribeToAddress
from services.notify.contract.types.public_notices import PendingSubscription


async def subscribe(caller: Caller, request: SubscribeToAddress) -> PendingSubscription:
    """Count the confirmation message at identity, then have notify send it.

    Nothing is sent while identity is unavailable. Every try is counted, whatever its idempotency
    key. Raises CallFailed.
    """
    claim = ClaimResidentMessage(
        mobile=request.mobile, email=request.email, client_address=caller.address
    )
    await replace(caller, key=new_id()).call(claim)
    return await caller.call(request)
