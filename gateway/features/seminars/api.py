"""API routes for viewing seminars (fagdager) and for firms' sign-ups."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Query, Request, Response

from gateway.features.seminars.exports import calendar_of
from gateway.platform.api.bodies import PathId, UtilityQuery
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from services.cases.contract.types.map import Point
from services.chassis.messages import Message
from services.notify.contract.operations.seminar_invitations import (
    ChooseSeminarMail,
    EndSeminarMail,
    GetSeminarMail,
)
from services.notify.contract.operations.seminar_remarks import GiveFeedback
from services.notify.contract.operations.seminars import GetSeminar, ListSeminars
from services.notify.contract.operations.sign_ups import SignUpForSeminar, WithdrawSignUp
from services.notify.contract.types.seminars import SeminarList, SeminarView

router = resource("seminars", *WRITES)


class VenueFacts(Message):
    """The GeoJSON properties of a seminar's venue."""

    kind: Literal["venue"] = "venue"
    label: str


class VenueFeature(Message):
    """A seminar's venue as a GeoJSON feature."""

    type: Literal["Feature"] = "Feature"
    geometry: Point
    properties: VenueFacts


class VenueMap(Message):
    """A seminar's venue as GeoJSON (RFC 7946). Empty if no position was given."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[VenueFeature]


router.forward("POST", "/seminars/{slug}/registrations", SignUpForSeminar, 201)
router.forward("DELETE", "/seminars/{slug}/registrations/{slot}", WithdrawSignUp)
router.forward("POST", "/seminars/{slug}/feedback", GiveFeedback)
router.forward("GET", "/seminar-mail", GetSeminarMail)
router.forward("PUT", "/seminar-mail", ChooseSeminarMail)
router.forward("DELETE", "/seminar-invitations/{secret}", EndSeminarMail, 204)


@router.get("/seminars", summary="List upcoming or past seminars")
async def list_seminars(
    caller: Public,
    utility: UtilityQuery = None,
    which: Literal["coming", "held"] = "coming",
    cursor: Annotated[str, Query(max_length=400)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> SeminarList:
    request = ListSeminars(
        utility=utility or caller.utility, which=which, cursor=cursor, limit=limit
    )
    return await caller.call(request.completely())


@router.get("/seminars/{slug}", summary="Get a seminar with your firm's sign-ups")
async def get_seminar(caller: Public, slug: PathId, utility: UtilityQuery = None) -> SeminarView:
    return await caller.call(GetSeminar(utility=utility or caller.utility, slug=slug))


@router.get("/seminars/{slug}/map", summary="Get a seminar's venue as GeoJSON")
async def get_venue_map(caller: Public, slug: PathId, utility: UtilityQuery = None) -> VenueMap:
    venue = (await get_seminar(caller, slug, utility)).venue
    if venue.lat is None or venue.lon is None:
        return VenueMap(features=[])
    point = Point(coordinates=(venue.lon, venue.lat))
    return VenueMap(
        features=[VenueFeature(geometry=point, properties=VenueFacts(label=venue.name))]
    )


@router.get(
    "/seminars/{slug}/calendar.ics",
    response_class=Response,
    summary="Download one or all of a seminar's slots as iCalendar (RFC 5545)",
    responses={200: {"content": {"text/calendar": {}}}},
)
async def get_seminar_calendar(
    http: Request,
    caller: Public,
    slug: PathId,
    utility: UtilityQuery = None,
    slot: Annotated[int | None, Query(ge=1, le=100)] = None,
) -> Response:
    found = await get_seminar(caller, slug, utility)
    home = gateway_of(http).portals.url_of("contractor", utility or caller.utility)
    named = {"Content-Disposition": f'attachment; filename="{found.slug}.ics"'}
    written = calendar_of(found, home, caller.language, slot)
    return Response(written, media_type="text/calendar", headers=named)
