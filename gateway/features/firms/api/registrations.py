"""API routes for registering a firm and verifying its administrator's phone and email."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveEmail,
    ProveMobile,
    RegisterFirm,
    ResendRegistrationCode,
)
from services.identity.contract.types.registration import RegistrationReceipt

router = resource("registrations", 409, 413)

_register = from_body(
    RegisterFirm, fill={"utility": lambda c: c.utility, "caller": lambda c: c.origin}
)

router.forward("GET", "/registrations/{registration_id}", GetRegistration)
router.forward("POST", "/registrations/{registration_id}/mobile", ProveMobile)
router.forward("POST", "/registrations/{registration_id}/email", ProveEmail)


@router.post("/registrations", status_code=201, summary="Register a firm")
async def register_firm(
    caller: Public, request: Annotated[RegisterFirm, _register]
) -> RegistrationReceipt:
    return await caller.call(request)


@router.post(
    "/registrations/{registration_id}/resend",
    status_code=202,
    summary="Resend the registration's SMS code",
)
async def resend_registration_code(caller: Public, registration_id: PathId) -> Response:
    await caller.call(ResendRegistrationCode(registration_id=registration_id, caller=caller.origin))
    return Response(status_code=202)
