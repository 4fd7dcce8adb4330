"""API routes for public notices about the water supply (driftsmeldinger), as JSON and RSS."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Query, Request, Response

from gateway.platform.api.bodies import PathId, UtilityQuery
from gateway.platform.api.router import resource
from gateway.platform.formats import feed
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from services.cases.contract.types.map import Polygon
from services.chassis.i18n import Language
from services.chassis.messages import Message
from services.notify.contract.operations.public_notices import GetPublicNotice, ListPublicNotices
from services.notify.contract.types.public_notices import PublicNotices, PublicNoticeView

router = resource("public notices")


class AreaFacts(Message):
    """The GeoJSON properties of a public notice's area."""

    kind: Literal["drawing"] = "drawing"
    label: str


class AreaFeature(Message):
    """One polygon of a public notice's area, as a GeoJSON feature."""

    type: Literal["Feature"] = "Feature"
    geometry: Polygon
    properties: AreaFacts


class AreaMap(Message):
    """The area that a public notice covers, as GeoJSON."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[AreaFeature]


@router.get("/public-notices", summary="List closure, boil-water and flood notices, newest first")
async def list_public_notices(
    caller: Public,
    utility: UtilityQuery = None,
    which: Literal["holding", "latest", "published"] = "latest",
    cursor: Annotated[str, Query(max_length=64)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> PublicNotices:
    """`which` selects active notices, the latest of each series, or all published notices."""
    request = ListPublicNotices(
        utility=utility or caller.utility, which=which, cursor=cursor, limit=limit
    )
    return await caller.call(request)


@router.get(
    "/public-notices.rss",
    response_class=Response,
    summary="Get public notices as an RSS 2.0 feed, one entry per correction or follow-up",
    responses=feed.RESPONSES,
)
async def public_notice_feed(
    http: Request, caller: Public, utility: UtilityQuery = None
) -> Response:
    request = ListPublicNotices(utility=utility or caller.utility, which="published")
    language = caller.language
    home = gateway_of(http).portals.url_of("contractor", caller.default_utility)
    return feed.as_feed(
        texts().text("public_notices.title", language),
        texts().text("public_notices.lead", language),
        f"{home}/driftsmeldinger",
        language,
        [
            feed.Entry(
                title=notice.title[language],
                description=_full_text(notice, language),
                address=f"{home}/driftsmeldinger/{notice.notice_id}",
                published_at=notice.published_at,
            )
            for notice in (await caller.call(request)).items
        ],
    )


@router.get(
    "/public-notices/{notice_id}",
    summary="List a notice with its corrections and follow-ups, newest first",
)
async def get_public_notice(
    caller: Public, notice_id: PathId, utility: UtilityQuery = None
) -> PublicNotices:
    return await caller.call(
        GetPublicNotice(utility=utility or caller.utility, notice_id=notice_id)
    )


@router.get("/public-notices/{notice_id}/map", summary="Get a public notice's area as GeoJSON")
async def get_notice_map(
    caller: Public, notice_id: PathId, utility: UtilityQuery = None
) -> AreaMap:
    request = GetPublicNotice(utility=utility or caller.utility, notice_id=notice_id)
    matter = await caller.call(request)
    notice = next(each for each in matter.items if each.notice_id == notice_id)
    rings = [[(at.lon, at.lat) for at in (*shape, shape[0])] for shape in notice.shapes]
    facts = AreaFacts(label=notice.area)
    return AreaMap(
        features=[
            AreaFeature(geometry=Polygon(coordinates=[ring]), properties=facts) for ring in rings
        ]
    )


def _full_text(notice: PublicNoticeView, language: Language) -> str:
    """Return a notice's full text and advice, because feed readers may show nothing else."""
    note = notice.note.get(language) or notice.note.get("nb", "")
    return "\n".join(filter(None, (notice.lead[language], note, notice.advice[language])))
