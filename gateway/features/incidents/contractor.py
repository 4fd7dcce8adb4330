"""The emergency pages ("Akutt"), which work without a login and with the services down."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from fastapi import Request, Response

from gateway.emergency import receipt
from gateway.emergency.lane import EmergencyLane
from gateway.emergency.report import EmergencyBody
from gateway.features.incidents.availability import ensure_duty_centre, has_duty_centre
from gateway.features.incidents.duty_centre import duty_centre_of, utilities_to_report_to
from gateway.features.incidents.photos import own_report, upload_photo
from gateway.features.incidents.reporter import find_reporter
from gateway.platform.session import AnyOrigin, Caller
from gateway.platform.state import gateway_of
from gateway.ui.forms import PostedForm, on_refusal, read_form, validate, with_idempotency_key
from gateway.ui.page import fragment, page, redirect
from gateway.ui.positions import place_of
from gateway.ui.routes import contractor_pages
from services.chassis.messages import is_practice, utility_shown

router = contractor_pages()
HAZARDS = ("ice", "undermining", "traffic", "electricity", "landslide", "other")
ROLES = ("subscriber", "rorlegger", "entreprenor", "police_fire", "employee", "other")


@router.get("/akutt")
async def show_emergency(request: Request, caller: AnyOrigin) -> Response:
    """Show the duty number and the emergency report form."""
    known, gateway = await find_reporter(request, caller), gateway_of(request)
    wanted = (await read_form(request)).text("utility") or request.query_params.get("verk", "")
    utility, *others = utilities_to_report_to(gateway, known.caller, wanted)
    return await page(
        request,
        known.caller,
        "contractor/emergency.html",
        for_utility=utility,
        modules_off=gateway.portals.modules_off(utility),
        utility=utility,
        is_own_utility=utility == utility_shown(caller.utility),
        other_utilities=others,
        hazards=HAZARDS,
        roles=ROLES,
        reporter=known,
        has_duty_centre=has_duty_centre(gateway, utility),
    )


@router.post("/akutt")
@on_refusal(show_emergency)
async def report_emergency(request: Request, caller: AnyOrigin) -> Response:
    """Write the report to disk, then redirect to its status page."""
    form = await read_form(request)
    values = _values(form)
    if form.text("from_device"):
        values["reporter"] = await _fill_from_session(request, caller, values["reporter"])
    body = validate(EmergencyBody, values)
    utility = await duty_centre_of(request, caller, body.utility)
    ensure_duty_centre(gateway_of(request), utility)
    facts = {**body.facts(), "utility": utility, "language": caller.language}
    key = with_idempotency_key(caller, form).key
    report = await gateway_of(request).part(EmergencyLane).take_in(facts, key, caller.address)
    return redirect(f"/akutt/{report.reference}/{receipt.secret_of(report.reference)}")


@router.get("/akutt/{reference}/{secret}")
async def show_receipt(
    request: Request, caller: AnyOrigin, reference: str, secret: str, vist: str = ""
) -> Response:
    """Show a report's status. Polling returns 204 if `vist` matches the current status."""
    lane = gateway_of(request).part(EmergencyLane)
    found = await lane.receipt(reference, secret)
    report = lane.spool.report(reference)
    if report and not is_practice(report.utility):
        caller = replace(caller, default_utility=report.utility)
    shown: dict[str, Any] = {"receipt": found, "address": f"/akutt/{reference}/{secret}"}
    if request.headers.get("hx-request"):
        if vist == found.news:
            return Response(status_code=204)
        return fragment(request, caller, "contractor/parts/emergency_progress.html", **shown)
    return await page(
        request,
        caller,
        "contractor/emergency_receipt.html",
        secret=secret,
        photo_sent="bilde" in request.query_params,
        **shown,
    )


@router.post("/akutt/{reference}/{secret}/bilder")
@on_refusal(show_receipt)
async def send_photo(request: Request, caller: AnyOrigin, reference: str, secret: str) -> Response:
    """Add one photo to a submitted report, for browsers without JavaScript."""
    report = await own_report(request, caller, reference, secret)
    caller = with_idempotency_key(caller, await read_form(request))
    await upload_photo(request, caller, report)
    return redirect(f"/akutt/{reference}/{secret}?bilde=mottatt")


async def _fill_from_session(
    request: Request, caller: Caller, fields: dict[str, str]
) -> dict[str, str]:
    """Fill empty reporter fields from the session, which a cached offline form could not do."""
    known = await find_reporter(request, caller)
    return {
        "name": fields["name"] or known.name,
        "phone": fields["phone"] or known.phone,
        "role": known.role if fields["role"] == "other" else fields["role"],
        "firm": known.firm,
        "orgnr": known.orgnr,
    }


def _values(form: PostedForm) -> dict[str, Any]:
    waited = form.text("waited")
    return {
        "utility": form.text("utility") or None,
        "waited": waited if waited.isdecimal() else 0,
        "place": place_of(form.text("place.address"), form.text("place.position")),
        "description": form.text("description"),
        "severity": form.text("severity") or None,
        "water_off": form.text("water_off") or "unknown",
        "hazards": form.all("hazards"),
        "reporter": {
            "name": form.text("reporter.name"),
            "phone": form.text("reporter.phone"),
            "role": form.text("reporter.role", "other"),
            "firm": form.text("reporter.firm"),
            "orgnr": form.text("reporter.orgnr"),
        },
    }
