"""API routes for a firm's or zone's calendar and its iCalendar feed URLs."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.calendar.feed import feed_url, read_feed
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Public, SignedIn, access_to
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.types.calendar import Calendar
from services.identity.contract.operations.calendars import (
    DropCalendarAddress,
    ListCalendarAddresses,
    MakeCalendarAddress,
)
from services.identity.contract.types.calendars import CalendarAddresses, CalendarAddressView

router = resource("calendar", *WRITES)


class OpenCalendarAddress(CalendarAddressView):
    """A newly created calendar feed. Its secret `url` is returned only once."""

    url: str


@router.get("/calendar", summary="List orders, planned starts and deadlines by day")
async def get_calendar(
    caller: Annotated[Caller, access_to(GetCalendar)], request: Annotated[GetCalendar, Query()]
) -> Calendar:
    return await caller.call(request)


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


@router.get("/calendar-addresses", summary="List your calendar feeds")
async def list_calendar_addresses(caller: SignedIn) -> CalendarAddresses:
    return await caller.call(ListCalendarAddresses())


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


@router.delete(
    "/calendar-addresses/{address_id}",
    status_code=204,
    summary="Revoke a calendar feed URL immediately",
)
async def drop_calendar_address(caller: SignedIn, address_id: PathId) -> Response:
    await caller.call(DropCalendarAddress(address_id=address_id))
    return Response(status_code=204)
