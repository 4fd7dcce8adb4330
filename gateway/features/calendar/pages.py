"""Pages for managing the user's calendar feed URLs."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.calendar.feed import feed_url
from gateway.platform.session import Caller, SignedIn
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from services.cases.contract.operations.zones import ListZones
from services.identity.contract.operations.calendars import (
    DropCalendarAddress,
    ListCalendarAddresses,
    MakeCalendarAddress,
)

router = shared_pages()
PATH = "/min-side/kalender"


@router.get(PATH)
async def show_calendar_addresses(request: Request, caller: SignedIn) -> Response:
    """List the user's calendar feeds and show the form for a new one."""
    return await _page(request, caller)


@router.post(PATH)
@on_refusal(show_calendar_addresses)
async def make_calendar_address(request: Request, caller: SignedIn) -> Response:
    """Create a calendar feed and show its URL once. The URL is not stored."""
    zone = (await read_form(request)).text("zone")
    made = await submit(request, caller, MakeCalendarAddress, zone=zone)
    return await _page(request, caller, feed_url(request, caller, made))


@router.post(PATH + "/{address_id}/avslutt")
async def drop_calendar_address(request: Request, caller: SignedIn, address_id: str) -> Response:
    """Revoke a calendar feed URL."""
    await submit(request, caller, DropCalendarAddress, address_id=address_id)
    return redirect(PATH)


async def _page(request: Request, caller: Caller, made: str = "") -> Response:
    zones = []
    if caller.portal == "operator":
        zones = (await caller.call(ListZones(outlines=False))).items
    return await page(
        request,
        caller,
        "shared/calendar_addresses.html",
        status=201 if made else None,
        addresses=(await caller.call(ListCalendarAddresses())).items,
        zones={zone.code: zone.name for zone in zones},
        made=made,
    )
