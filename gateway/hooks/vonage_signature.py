"""Verification of Vonage's webhook signature, a JWT that covers the request body.

https://developer.vonage.com/en/getting-started/concepts/webhooks#decoding-signed-webhooks
"""

from __future__ import annotations

import hashlib
import hmac
import json
from typing import Annotated, Any

import jwt
from fastapi import Depends, Request

from gateway.platform.metrics import WEBHOOKS_REFUSED
from gateway.platform.refusals import SignatureInvalid
from gateway.platform.state import gateway_of
from services.chassis import clock
from services.notify.contract.call_addresses import PATH, is_ours

FRESH_SECONDS = 300
"""Maximum age of a token for a step in a call, where a replay would be a key press."""
RETRIED_SECONDS = 25 * 3600
"""Maximum token age for a status or an inbound SMS, which are idempotent.

Vonage retries them for a day, and does not document whether each retry gets a new token.
"""


async def signed(request: Request) -> dict[str, Any]:
    """Verify a Vonage webhook's token and age, and return its body. Raises SignatureInvalid.

    For call webhooks, the URL must also carry the portal's own signature.
    """
    secret = gateway_of(request).settings.vonage.signature_secret
    body, path = await request.body(), request.url.path
    given = request.headers.get("authorization", "").removeprefix("Bearer ")
    is_about_a_call = path.startswith(PATH)
    is_live = is_about_a_call and path != f"{PATH}event"
    if (
        not secret
        or not _covers(given, secret, body, FRESH_SECONDS if is_live else RETRIED_SECONDS)
        or (is_about_a_call and not is_ours(path.removeprefix(PATH), request.url.query, secret))
    ):
        WEBHOOKS_REFUSED.inc()
        raise SignatureInvalid
    payload: dict[str, Any] = json.loads(body)
    return payload


def _covers(token: str, secret: str, body: bytes, max_age: int) -> bool:
    """Return whether the token signs this body and is at most `max_age` seconds old."""
    try:
        claims = jwt.decode(
            token,
            jwt.Key.load(secret, "HS256"),
            options={"require": ["iat", "payload_hash"], "verify_iat": False},
        )
        age = clock.now().timestamp() - float(claims["iat"])
    except jwt.PyJWTError, ValueError, TypeError:
        return False
    seen = hashlib.sha256(body).hexdigest()
    return -FRESH_SECONDS <= age <= max_age and hmac.compare_digest(
        str(claims["payload_hash"]), seen
    )


Signed = Annotated[dict[str, Any], Depends(signed)]
"""The body of a webhook whose Vonage signature has been verified."""
