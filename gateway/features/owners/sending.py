"""Sending of an owner's link within the limits on messages to residents."""

from __future__ import annotations

from dataclasses import replace
from hashlib import sha256

from fastapi import Request

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from gateway.ui.page import has_sms
from services.cases.contract.operations.owners import SendOwnerLink
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.operations.send_limits import ClaimResidentMessage


def recipient_in(form: PostedForm) -> dict[str, str | None]:
    """Return the `mobile` and `email` of a request."""
    return {name: form.text(name) or None for name in ("mobile", "email")}


async def claim_message(
    http: Request, caller: Caller, mobile: str | None, email: str | None
) -> None:
    """Count the message at identity, once for each idempotency key and recipient.

    Raises InvalidRequest, or CallFailed if a limit is reached.
    """
    if mobile and not has_sms(http):
        raise InvalidRequest(errors=[FieldError(field="mobile", code="no_sms")])
    if mobile or email:
        claim = ClaimResidentMessage(
            mobile=mobile, email=None if mobile else email, client_address=caller.address
        )
        key = sha256(f"{caller.actor.user_id} {caller.key} {mobile or email}".encode())
        await replace(caller, key=key.hexdigest()[:32]).call(claim)


async def send_link(http: Request, caller: Caller, request: SendOwnerLink) -> CaseView:
    """Send the link. One that the case does not allow is refused without being counted."""
    if "link" in (await caller.call(GetCase(case_id=request.case_id))).owner_actions:
        await claim_message(http, caller, request.mobile, request.email)
    return await caller.call(request)
