"""The firm's calendar, or the zone's, and the addresses at which calendar programs read it."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.calendar.feed import feed_url, read_feed
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public, SignedIn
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
    """One just made; `url` is told this once and never again."""

    url: str


@router.get("/calendar", summary="Orders, planned starts and deadlines, by day")
async def get_calendar(caller: SignedIn, request: Annotated[GetCalendar, Query()]) -> Calendar:
    return await caller.call(request)


@router.get(
    "/calendar.ics",
    response_class=Response,
    summary="The same for calendar programs (iCalendar, RFC 5545); the key is the proof",
    responses={200: {"content": {"text/calendar": {}}}},
)
async def get_calendar_feed(
    http: Request, caller: Public, key: Annotated[str, Query(min_length=1, max_length=200)]
) -> Response:
    return await read_feed(http, caller, key)


@router.get("/calendar-addresses", summary="One's own addresses for calendar programs")
async def list_calendar_addresses(caller: SignedIn) -> CalendarAddresses:
    return await caller.call(ListCalendarAddresses())


@router.post("/calendar-addresses", status_code=201, summary="Make one; the former one ends")
async def make_calendar_address(
    http: Request,
    caller: SignedIn,
    request: Annotated[MakeCalendarAddress, from_body(MakeCalendarAddress)],
) -> OpenCalendarAddress:
    made = await caller.call(request)
    return OpenCalendarAddress(
        **made.model_dump(exclude={"secret"}), url=feed_url(http, caller, made)
    )


@router.delete("/calendar-addresses/{address_id}", status_code=204, summary="End one at once")
async def drop_calendar_address(caller: SignedIn, address_id: PathId) -> Response:
    await caller.call(DropCalendarAddress(address_id=address_id))
    return Response(status_code=204)
