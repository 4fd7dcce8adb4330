"""The administration menu and the pages for the utility's rarely changed settings."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Any, get_args

from fastapi import Request, Response

from gateway.features.administration.modules import available_modules, save_module_form
from gateway.features.administration.own_utility import own_utility
from gateway.features.administration.small_office import decision_types
from gateway.platform.manifests import AdministrationGroup
from gateway.platform.session import Caller, access_to, operator
from gateway.platform.state import gateway_of
from gateway.ui.forms import LANGUAGES, on_refusal, read_form, submit
from gateway.ui.navigation import administration_for
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.rules import GetRules, SetRules
from services.chassis.clock import OSLO
from services.chassis.norway import start_of_day
from services.identity.contract.operations.utilities import (
    GetInactivityTimes,
    GetRememberPolicy,
    SetInactivityTimes,
    SetRememberPolicy,
    SetTwoFactorPolicy,
)
from services.identity.contract.types.utilities import InactivityTimes

router = operator_pages()
Staff = Annotated[Caller, operator()]
Administrator = Annotated[Caller, access_to(SetRules)]


@router.get("/administrasjon")
async def show_menu(request: Request, caller: Staff) -> Response:
    entries = administration_for(caller.actor)
    groups = {
        name: [x for x in entries if x.group == name] for name in get_args(AdministrationGroup)
    }
    return await page(request, caller, "operator/administration.html", groups=groups)


@router.get("/oppsett")
async def show_rules(request: Request, caller: Staff) -> Response:
    """Show the settings for the go-live time, case transfers and the digging permit URL."""
    rules = await caller.call(GetRules(utility=caller.utility))
    return await page(request, caller, "operator/setup.html", rules=rules, oslo=OSLO)


@router.post("/oppsett")
@on_refusal(show_rules, **{"duty_forms.digging_permit": "digging_permit"})
async def set_rules(request: Request, caller: Administrator) -> Response:
    """Save the utility's rules. An empty go-live time leaves the current one unchanged."""
    form = await read_form(request)
    address = form.text("digging_permit")
    values: dict[str, Any] = {
        "transfer": form.text("transfer") or None,
        "duty_forms": {"digging_permit": address} if address else {},
    }
    if form.text("opens_at"):
        values["opens_at"] = form.instant("opens_at")
    await submit(request, caller, SetRules, **values)
    return redirect("/oppsett")


@router.get("/oppsett/moduler")
async def show_modules(request: Request, caller: Administrator) -> Response:
    own, available = await own_utility(caller), available_modules(gateway_of(request))
    return await page(request, caller, "operator/modules.html", own=own, available=available)


@router.post("/oppsett/moduler")
@on_refusal(show_modules, off="modules")
async def set_modules(request: Request, caller: Administrator) -> Response:
    await save_module_form(request, caller)
    return redirect("/oppsett")


@router.get("/oppsett/vedtak")
async def show_deciding_alone(request: Request, caller: Administrator) -> Response:
    rules = await caller.call(GetRules(utility=caller.utility))
    types = await decision_types(caller)
    return await page(request, caller, "operator/deciding_alone.html", rules=rules, types=types)


@router.post("/oppsett/vedtak")
@on_refusal(show_deciding_alone)
async def set_deciding_alone(request: Request, caller: Administrator) -> Response:
    chosen = (await read_form(request)).all("decide_alone")
    await submit(request, caller, SetRules, decide_alone=chosen)
    return redirect("/oppsett")


@router.get("/oppsett/to-trinn")
async def show_two_factor_policy(request: Request, caller: Administrator) -> Response:
    """Show the form for the announced start date of, and reason for, two-factor login."""
    return await page(
        request,
        caller,
        "operator/two_factor.html",
        own=await own_utility(caller),
        languages=LANGUAGES,
        oslo=OSLO,
    )


@router.post("/oppsett/to-trinn")
@on_refusal(show_two_factor_policy)
async def set_two_factor_policy(request: Request, caller: Administrator) -> Response:
    """Save the two-factor announcement. An empty reason selects the default text."""
    form = await read_form(request)
    since, why = _midnight(form.text("since")), form.translations("why")
    await submit(request, caller, SetTwoFactorPolicy, since=since, why=why)
    return redirect("/oppsett/to-trinn")


def _midnight(day: str) -> datetime | str | None:
    """Parse a date as midnight in Oslo. Invalid text is passed on for the contract to reject."""
    try:
        return start_of_day(date.fromisoformat(day)) if day else None
    except ValueError, OverflowError:
        return day


@router.get("/oppsett/huskede-telefoner")
async def show_remember_policy(request: Request, caller: Administrator) -> Response:
    """Show how long firms' users stay logged in on a remembered device."""
    policy = await caller.call(GetRememberPolicy())
    return await page(request, caller, "operator/remember.html", policy=policy)


@router.post("/oppsett/huskede-telefoner")
@on_refusal(show_remember_policy)
async def set_remember_policy(request: Request, caller: Administrator) -> Response:
    """Save the period for remembered devices."""
    await submit(request, caller, SetRememberPolicy, days=(await read_form(request)).text("days"))
    return redirect("/oppsett")


@router.get("/oppsett/ubrukte-kontoer")
async def show_inactivity_times(request: Request, caller: Administrator) -> Response:
    """Show the periods after which unused accounts are deactivated and erased."""
    times = await caller.call(GetInactivityTimes())
    return await page(request, caller, "operator/inactivity.html", times=times)


@router.post("/oppsett/ubrukte-kontoer")
@on_refusal(show_inactivity_times)
async def set_inactivity_times(request: Request, caller: Administrator) -> Response:
    """Save the deactivation and erasure periods, which must be within fixed limits."""
    times = (await read_form(request)).texts(*InactivityTimes.model_fields)
    await submit(request, caller, SetInactivityTimes, **times)
    return redirect("/oppsett")
