"""Whom a crew calls about an order, and the link that opens a route to its site."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from urllib.parse import urlencode

from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.rendering import PHONE_NUMBER
from services.cases.contract.types.orders import OrderView
from services.identity.contract.operations.firms import GetContact
from services.identity.contract.types.firms import FirmContact

CONTACT_READERS = ("caseworker", "approver", "zone_operator", "duty_officer")
"""The roles that identity gives a firm's contact details to."""
DIRECTIONS = "https://www.google.com/maps/dir/"
"""Opens the Google Maps app if the phone has it, and the browser otherwise."""


def contact_request(order: OrderView) -> GetContact:
    """Return the request for the person who placed the order, or for the firm if nobody did."""
    person_id = order.contact.person_id if order.contact else ""
    return GetContact(firm_id=order.firm.firm_id, person_id=person_id)


async def contacts_of(caller: Caller, orders: Sequence[OrderView]) -> dict[str, FirmContact]:
    """Return each order's contact by order id; leave out those that are unavailable."""
    if not caller.actor.has(*CONTACT_READERS):
        return {}
    wanted = {order.order_id: contact_request(order) for order in orders}
    distinct = {(each.firm_id, each.person_id): each for each in wanted.values()}
    replies = await asyncio.gather(
        *(or_none(caller.call(each), within=MAX_WAIT) for each in distinct.values())
    )
    found = dict(zip(distinct, replies, strict=True))
    return {
        order_id: contact
        for order_id, each in wanted.items()
        if (contact := found[each.firm_id, each.person_id])
    }


def number_to_call(order: OrderView, contact: FirmContact | None) -> str:
    """Return the number of the person on site, else the contact's; empty if there is neither."""
    if on_site := PHONE_NUMBER.search(order.details.on_site):
        return on_site[0].replace(" ", "")
    return contact.phone if contact else ""


def route_url(order: OrderView) -> str:
    """Return a link to directions to the order's coordinates, or else to its address."""
    placed = order.lat is not None and order.lon is not None
    destination = f"{order.lat},{order.lon}" if placed else order.place
    return f"{DIRECTIONS}?{urlencode({'api': 1, 'destination': destination})}"
