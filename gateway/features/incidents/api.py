"""Public API routes for emergency reports.

Reporting needs no login, ignores freeze windows and works when the services are down. The response
includes the duty number to call.
"""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.emergency.lane import EmergencyLane
from gateway.emergency.receipt import Receipt, secret_of
from gateway.emergency.report import EmergencyBody
from gateway.features.incidents.availability import ensure_duty_centre
from gateway.features.incidents.duty_centre import duty_centre_of
from gateway.features.incidents.photos import own_report, upload_photo
from gateway.platform.api.bodies import PathId
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.photo_form import PHOTO_FORM
from gateway.platform.api.router import resource
from gateway.platform.session import AnyOrigin
from gateway.platform.state import gateway_of
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages import Message

router = resource("emergencies", 409, 413)


class Taken(Message):
    """Confirmation that a report is stored.

    Also call the duty centre if life or property is at risk.
    """

    reference: str
    duty_phone: str
    secret: str
    """The token that gives access to the report's status."""


@router.post("/emergencies", status_code=201, summary="Report an emergency")
async def report_emergency(
    http: Request, caller: AnyOrigin, body: Annotated[EmergencyBody, STRICT_JSON]
) -> Taken:
    gateway = gateway_of(http)
    facts = body.facts()
    facts["utility"] = await duty_centre_of(http, caller, body.utility)
    ensure_duty_centre(gateway, facts["utility"])
    facts["language"] = caller.language
    report = await gateway.part(EmergencyLane).take_in(facts, caller.key, caller.address)
    phone = gateway.part(SiteContextCache).last_known(report.utility).duty_phone
    secret = secret_of(report.reference)
    return Taken(reference=report.reference, duty_phone=phone, secret=secret)


@router.get("/emergencies/{reference}/{secret}", summary="Get an emergency report's status")
async def follow_report(
    http: Request, caller: AnyOrigin, reference: PathId, secret: PathId
) -> Receipt:
    del caller
    return await gateway_of(http).part(EmergencyLane).receipt(reference, secret)


@router.post(
    "/emergencies/{reference}/{secret}/photos",
    status_code=204,
    summary="Add a photo to your emergency report",
    openapi_extra=PHOTO_FORM,
)
async def send_photo(
    http: Request, caller: AnyOrigin, reference: PathId, secret: PathId
) -> Response:
    await upload_photo(http, caller, await own_report(http, caller, reference, secret))
    return Response(status_code=204)
