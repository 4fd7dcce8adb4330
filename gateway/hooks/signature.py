"""Verification of Twilio's webhook signature, which covers the URL and the parameters.

https://www.twilio.com/docs/usage/security
"""

from __future__ import annotations

from typing import Annotated

from fastapi import Depends, Request
from twilio.request_validator import RequestValidator

from gateway.platform.metrics import WEBHOOKS_REFUSED
from gateway.platform.refusals import SignatureInvalid
from gateway.platform.state import gateway_of

Parameters = dict[str, str]


async def signed(request: Request) -> Parameters:
    """Verify a Twilio webhook and return its parameters. Raises SignatureInvalid.

    The signature is checked against the public URL, not the one that a proxy forwards to.
    """
    settings = gateway_of(request).settings
    form = await request.form()
    parameters = {name: value for name, value in form.items() if isinstance(value, str)}
    url = settings.public_url.rstrip("/") + request.url.path
    if request.url.query:
        url = f"{url}?{request.url.query}"
    given = request.headers.get("x-twilio-signature", "")
    validator = RequestValidator(settings.twilio_auth_token)
    if not settings.twilio_auth_token or not validator.validate(url, parameters, given):
        WEBHOOKS_REFUSED.inc()
        raise SignatureInvalid
    return parameters


Signed = Annotated[Parameters, Depends(signed)]
"""The parameters of a webhook whose Twilio signature has been verified."""
