"""API routes for changing a password and resetting it by email."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public
from services.identity.contract.operations.passwords import (
    AskPasswordReset,
    ChangePassword,
    ResetPassword,
)

router = resource("passwords", *WRITES)
_ask = from_body(
    AskPasswordReset,
    fill={
        "portal": lambda c: c.portal,
        "utility": lambda c: c.default_utility,
        "caller": lambda c: c.origin,
    },
)

router.forward("POST", "/me/password", ChangePassword, 204)
router.forward("POST", "/password-resets/{token}", ResetPassword, 204)


@router.post(
    "/password-resets",
    status_code=202,
    summary="Request a password reset link; the response is the same for any address",
)
async def ask_password_reset(
    caller: Public, request: Annotated[AskPasswordReset, _ask]
) -> Response:
    await caller.call(request)
    return Response(status_code=202)
