"""Staff API routes for the announcement of two-factor login and for remembered devices."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.identity.contract.operations.utilities import (
    GetRememberPolicy,
    SetRememberPolicy,
    SetTwoFactorPolicy,
)
from services.identity.contract.types.utilities import RememberPolicyView, TwoFactorPolicy

router = resource("operator: two factors", *WRITES)
Staff = Annotated[Caller, operator()]


@router.put(
    "/operator/two-factor",
    summary="Set the announced date and reason for two-factor login (never disables it)",
)
async def set_two_factor_policy(
    caller: Annotated[Caller, access_to(SetTwoFactorPolicy)],
    request: Annotated[SetTwoFactorPolicy, from_body(SetTwoFactorPolicy)],
) -> TwoFactorPolicy:
    return await caller.call(request)


@router.get("/operator/remembered-devices", summary="Get how long firms' devices are remembered")
async def get_remember_policy(caller: Staff) -> RememberPolicyView:
    return await caller.call(GetRememberPolicy())


@router.put(
    "/operator/remembered-devices",
    summary="Set how long firms' devices are remembered (a shorter period applies at once)",
)
async def set_remember_policy(
    caller: Annotated[Caller, access_to(SetRememberPolicy)],
    request: Annotated[SetRememberPolicy, from_body(SetRememberPolicy)],
) -> RememberPolicyView:
    return await caller.call(request)
