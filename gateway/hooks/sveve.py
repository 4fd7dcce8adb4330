"""Sveve's delivery reports. They are not signed, so the URL contains a secret."""

from __future__ import annotations

import hmac

from fastapi import APIRouter, Depends, Request, Response

from gateway.hooks import delivery_status
from gateway.platform.metrics import WEBHOOKS_REFUSED
from gateway.platform.refusals import SignatureInvalid
from gateway.platform.state import gateway_of

router = APIRouter(prefix="/hooks/sveve", include_in_schema=False)


def has_secret(request: Request, secret: str) -> None:
    """Raise SignatureInvalid unless the URL has the configured secret."""
    expected = gateway_of(request).settings.sveve.report_secret
    if not expected or not hmac.compare_digest(secret.encode(), expected.encode()):
        WEBHOOKS_REFUSED.inc()
        raise SignatureInvalid


@router.post("/{secret}", dependencies=[Depends(has_secret)])
async def report(http: Request) -> Response:
    """Record the status of an SMS. Sveve retries for some hours after an error."""
    fields = {**http.query_params, **await http.form()}
    await delivery_status.record(
        http,
        provider_id=str(fields.get("id", "")),
        delivery_id=str(fields.get("ref", ""))[:64],
        status={"true": "delivered", "false": "undelivered"}.get(str(fields.get("status")), ""),
        # Prefixed, so that it is not taken for a code of Twilio or Vonage.
        error=f"sveve-{code}" if (code := fields.get("errorCode")) else "",
    )
    return Response(status_code=200)
