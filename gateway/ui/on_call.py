"""The current on-call staff, shown in the page header to duty officers and administrators."""

from __future__ import annotations

from collections.abc import Collection

from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.types.on_call import OnCallNow


async def on_call_now(caller: Caller, modules_off: Collection[str]) -> OnCallNow | None:
    """Return who is on call; None for users of other roles, or if notify is slow or down."""
    if caller.portal != "operator" or not caller.actor.has("duty_officer", "administrator"):
        return None
    if "duty_centre" in modules_off:
        return None
    return await or_none(caller.call(GetOnCall()), within=MAX_WAIT)
