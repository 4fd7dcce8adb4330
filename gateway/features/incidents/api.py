"""An emergency: no login, no freeze, no service needed; the answer says whom to ring meanwhile."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.emergency.duty_centre import duty_centre_of
from gateway.emergency.lane import EmergencyLane
from gateway.emergency.receipt import Receipt, secret_of
from gateway.emergency.report import EmergencyBody
from gateway.features.incidents.photos import own_report, take_photo
from gateway.platform.api.bodies import PathId
from gateway.platform.api.json_types import TYPES_OF_JSON
from gateway.platform.api.photo_form import PHOTO_FORM
from gateway.platform.api.router import resource
from gateway.platform.session import AnyOrigin
from gateway.platform.state import Gateway, gateway_of
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages import Message, is_practice

router = resource("emergencies", 409, 413)


class Taken(Message):
    """The report is kept; ring the duty centre as well when lives or values are at stake."""

    reference: str
    duty_phone: str
    secret: str
    """Whoever has it can follow the report."""


@router.post("/emergencies", status_code=201, summary="Report an emergency")
async def report_emergency(
    http: Request, caller: AnyOrigin, body: Annotated[EmergencyBody, TYPES_OF_JSON]
) -> Taken:
    gateway = gateway_of(http)
    facts = body.facts()
    facts["utility"] = await _existing(gateway, body.utility, await duty_centre_of(http, caller))
    facts["language"] = caller.language
    report = await gateway.part(EmergencyLane).take_in(facts, caller.key, caller.address)
    phone = gateway.part(SiteContextCache).last_known(report.utility).duty_phone
    secret = secret_of(report.reference)
    return Taken(reference=report.reference, duty_phone=phone, secret=secret)


@router.get("/emergencies/{reference}/{secret}", summary="Whether somebody has taken one's report")
async def follow_report(
    http: Request, caller: AnyOrigin, reference: PathId, secret: PathId
) -> Receipt:
    del caller
    return await gateway_of(http).part(EmergencyLane).receipt(reference, secret)


@router.post(
    "/emergencies/{reference}/{secret}/photos",
    status_code=204,
    summary="Add a photo to one's report",
    openapi_extra=PHOTO_FORM,
)
async def send_photo(
    http: Request, caller: AnyOrigin, reference: PathId, secret: PathId
) -> Response:
    await take_photo(http, caller, await own_report(http, caller, reference, secret))
    return Response(status_code=204)


async def _existing(gateway: Gateway, stated: str | None, here: str) -> str:
    """The utility whose duty centre is rung: nobody is on call at one that does not exist, nor at
    the one for training.
    """
    if stated is None or is_practice(here) or gateway.portals.is_for_training(stated):
        return here
    if stated == here or not await gateway.part(SiteContextCache).may_exist(stated):
        return here
    return stated
