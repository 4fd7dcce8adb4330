"""Delivery status callbacks for SMS and calls, common to all providers."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.state import gateway_of
from services.notify.contract.operations.deliveries import RecordDeliveryStatus


async def record(
    http: Request, *, provider_id: str, delivery_id: str, status: str, error: str
) -> None:
    """Store a delivery status in the notify service.

    Raises CallFailed, which the provider receives as a 5xx.
    """
    if provider_id and status:
        request = RecordDeliveryStatus(
            provider_id=provider_id[:64],
            delivery_id=delivery_id,
            status=status[:32],
            error=error[:16],
        )
        key = f"{provider_id}.{status}.{error}"[:100]
        await gateway_of(http).services.call(request, key=key, trace=http.scope["trace"])
