"""API routes for managing second factors. Changes require a recent step-up."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import SignedIn
from services.identity.contract.operations.ansattporten import UnlinkAnsattporten
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginPasskey,
    BeginTotp,
    ConfirmTotp,
    GetFactors,
    ListPasskeys,
    MakeRecoveryCodes,
    RemovePasskey,
    RemoveTotp,
    RenamePasskey,
)
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange
from services.identity.contract.types.factors import (
    FactorsView,
)

router = resource("factors", *WRITES)
_new_mobile = from_body(BeginMobileChange, fill={"caller": lambda c: c.origin})

router.forward("POST", "/me/totp", BeginTotp, 201)
router.forward("POST", "/me/totp/confirm", ConfirmTotp, 204)
router.forward("DELETE", "/me/totp", RemoveTotp, 204)
router.forward("GET", "/me/passkeys", ListPasskeys)
router.forward("POST", "/me/passkeys/options", BeginPasskey)
router.forward("POST", "/me/passkeys", AddPasskey, 201)
router.forward("PATCH", "/me/passkeys/{passkey_id}", RenamePasskey)
router.forward("DELETE", "/me/passkeys/{passkey_id}", RemovePasskey, 204)
router.forward("DELETE", "/me/ansattporten", UnlinkAnsattporten, 204)
router.forward("POST", "/me/recovery-codes", MakeRecoveryCodes, 201)
router.forward("POST", "/me/mobile/confirm", ConfirmMobileChange, 204)


@router.get("/me/factors", summary="Get your second factors and step-up status")
async def get_factors(caller: SignedIn) -> FactorsView:
    return await caller.call(GetFactors(utility=caller.default_utility))


@router.post(
    "/me/mobile", status_code=202, summary="Send a verification code to a new mobile number"
)
async def begin_mobile_change(
    caller: SignedIn, request: Annotated[BeginMobileChange, _new_mobile]
) -> Response:
    await caller.call(request)
    return Response(status_code=202)
