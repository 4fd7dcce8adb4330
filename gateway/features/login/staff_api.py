"""Staff API route for the utility's announcement of mandatory two-factor login."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.identity.contract.operations.utilities import SetTwoFactorPolicy
from services.identity.contract.types.utilities import TwoFactorPolicy

router = resource("operator: two factors", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]


@router.put(
    "/operator/two-factor",
    summary="Set the announced date and reason for two-factor login (never disables it)",
)
async def set_two_factor_policy(
    caller: Administrator, request: Annotated[SetTwoFactorPolicy, from_body(SetTwoFactorPolicy)]
) -> TwoFactorPolicy:
    return await caller.call(request)
