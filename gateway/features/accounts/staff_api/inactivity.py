"""Staff API routes for the periods after which unused accounts are deactivated and erased."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.identity.contract.operations.utilities import GetInactivityTimes, SetInactivityTimes
from services.identity.contract.types.utilities import InactivityView

router = resource("operator: unused accounts", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get(
    "/operator/inactivity", summary="Get the deactivation and erasure periods for unused accounts"
)
async def get_inactivity_times(caller: Staff) -> InactivityView:
    return await caller.call(GetInactivityTimes())


@router.put(
    "/operator/inactivity", summary="Set the periods for unused accounts (cannot be disabled)"
)
async def set_inactivity_times(
    caller: Annotated[Caller, access_to(SetInactivityTimes)],
    request: Annotated[SetInactivityTimes, from_body(SetInactivityTimes)],
) -> InactivityView:
    return await caller.call(request)
