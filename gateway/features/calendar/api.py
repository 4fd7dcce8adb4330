"""API routes for a firm's or zone's calendar and its iCalendar feed URLs."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.calendar.feed import feed_url, read_feed
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public, SignedIn
from services.cases.contract.operations.calendar import GetCalendar
from services.identity.contract.operations.calendars import (
    DropCalendarAddress,
    ListCalendarAddresses,
    MakeCalendarAddress,
)
from services.identity.contract.types.calendars import CalendarAddressView

router = resource("calendar", *WRITES)


class OpenCalendarAddress(CalendarAddressView):
    """A newly created calendar feed. Its secret `url` is returned only once."""

    url: str


router.forward("GET", "/calendar", GetCalendar)
router.forward("GET", "/calendar-addresses", ListCalendarAddresses)
router.forward("DELETE", "/calendar-addresses/{address_id}", DropCalendarAddress, 204)


@router.get(
    "/calendar.ics",
    response_class=Response,
    summary="Get the calendar as an iCalendar feed (RFC 5545), authenticated by its key",
    responses={200: {"content": {"text/calendar": {}}}},
)
async def get_calendar_feed(
    http: Request, caller: Public, key: Annotated[str, Query(min_length=1, max_length=200)]
) -> Response:
    return await read_feed(http, caller, key)


@router.post(
    "/calendar-addresses",
    status_code=201,
    summary="Create a calendar feed URL, replacing the previous one",
)
async def make_calendar_address(
    http: Request,
    caller: SignedIn,
    request: Annotated[MakeCalendarAddress, from_body(MakeCalendarAddress)],
) -> OpenCalendarAddress:
    made = await caller.call(request)
    return OpenCalendarAddress(
        **made.model_dump(exclude={"secret"}), url=feed_url(http, caller, made)
    )
