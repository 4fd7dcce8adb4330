"""Public API routes for firm search, Enhetsregisteret lookups, utilities and professions."""

from __future__ import annotations

import base64
from typing import Annotated

from fastapi import Path, Query, Request, Response
from pydantic import Field

from gateway.platform.api.bodies import OWN_UTILITY, UtilityQuery
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from services.chassis.messages import Message, OneLine
from services.chassis.norway import Orgnr
from services.identity.contract.operations.firms import FindFirms, LookUpFirm
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.operations.utilities import GetLogo, ListUtilities
from services.identity.contract.types.firms import FirmHit
from services.identity.contract.types.registry import RegistryAnswer

router = resource("firms")


class FirmHitWithPortal(FirmHit):
    """A firm search result with its login URL."""

    portal_url: str


class FirmsFound(Message):
    """Firm search results, best match first."""

    items: list[FirmHitWithPortal] = Field(max_length=20)


router.forward("GET", "/utilities", ListUtilities)
router.forward("GET", "/trades", ListTrades, fill=OWN_UTILITY)


@router.get("/firms", summary="Find a firm by name or organisation number")
async def find_firms(
    request: Request,
    caller: Public,
    q: Annotated[str, Query(min_length=2, max_length=100), OneLine],
    utility: UtilityQuery = None,
) -> FirmsFound:
    portals = gateway_of(request).portals
    gateway_of(request).rates.searches.count(caller.address)
    at = utility or caller.utility
    hits = await caller.call(FindFirms(q=q, utility=at, caller=caller.origin))
    return FirmsFound(
        items=[
            FirmHitWithPortal(**dict(hit), portal_url=portals.login_url(hit.firm_id, at))
            for hit in hits.items
        ]
    )


@router.get("/registry/{orgnr}", summary="Look up a firm in Enhetsregisteret")
async def look_up_firm(caller: Public, orgnr: Annotated[Orgnr, Path()]) -> RegistryAnswer:
    return await caller.call(LookUpFirm(orgnr=orgnr, caller=caller.origin))


@router.get(
    "/logo/{name}",
    response_class=Response,
    summary="Get a utility's logo by its file name",
    responses={200: {"content": {"image/*": {}}, "description": "The logo; immutable"}},
)
async def get_logo(caller: Public, name: Annotated[str, Path(max_length=64)]) -> Response:
    logo = await caller.call(GetLogo(utility=caller.utility, name=name))
    headers = {"Cache-Control": "public, max-age=31536000, immutable"}
    return Response(base64.b64decode(logo.content), media_type=logo.media_type, headers=headers)
