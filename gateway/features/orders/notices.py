"""The public notices of shut-off orders. The order pages work without them if notify is down."""

from __future__ import annotations

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.types.orders import OrderView
from services.notify.contract.operations.public_notices import GetOrderNotice, ListPublicNotices
from services.notify.contract.types.public_notices import PublicNotices, PublicNoticeView

WRITERS = ("duty_officer", "zone_operator", "administrator")
MAX_WAIT = 2.0


async def notice_of(caller: Caller, order: OrderView) -> PublicNotices | None:
    """Return a shut-off's notice, if any; None if it is unknown or not the caller's concern."""
    if order.kind != "shut_off" or not caller.actor.has(*WRITERS):
        return None
    return await or_none(caller.call(GetOrderNotice(order_id=order.order_id)), within=MAX_WAIT)


async def drafts_from_orders(caller: Caller) -> list[PublicNoticeView]:
    """Return the unpublished notices about shut-off orders, soonest first."""
    if not caller.actor.has(*WRITERS):
        return []
    request = ListPublicNotices(utility=caller.utility, which="drafts", limit=100)
    found = await or_none(caller.call(request), within=MAX_WAIT)
    drafts = [each for each in found.items if each.desk and each.desk.order_id] if found else []
    return sorted(drafts, key=lambda each: each.starts_at.timestamp() if each.starts_at else 0)
