"""Sending of an owner's link within the limits on messages to residents."""

from __future__ import annotations

from dataclasses import replace

from fastapi import Request

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from gateway.ui.page import has_sms
from services.cases.contract.operations.owners import SendOwnerLink
from services.cases.contract.types.case import CaseView
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.operations.send_limits import ClaimResidentMessage


def recipient_in(form: PostedForm) -> dict[str, str | None]:
    """Return the `mobile` and `email` of a request."""
    return {name: form.text(name) or None for name in ("mobile", "email")}


async def claim_message(
    http: Request, caller: Caller, mobile: str | None, email: str | None
) -> None:
    """Count the message at identity. Raises InvalidRequest, or CallFailed if a limit is reached."""
    if mobile and not has_sms(http):
        raise InvalidRequest(errors=[FieldError(field="mobile", code="no_sms")])
    if mobile or email:
        claim = ClaimResidentMessage(
            mobile=mobile, email=None if mobile else email, client_address=caller.address
        )
        await replace(caller, key=new_id()).call(claim)


async def send_link(http: Request, caller: Caller, request: SendOwnerLink) -> CaseView:
    await claim_message(http, caller, request.mobile, request.email)
    return await caller.call(request)
