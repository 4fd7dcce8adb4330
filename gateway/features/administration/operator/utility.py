"""Operator portal pages for the utility's name, branding and location."""

from __future__ import annotations

import base64
from typing import Annotated, Any, get_args

from fastapi import Request, Response

from gateway.features.administration.own_utility import (
    LETTERHEAD_FIELDS,
    own_utility,
    read_letterhead,
)
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import LANGUAGES, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.positions import read_point
from gateway.ui.professions import professions
from gateway.ui.routes import operator_pages
from gateway.ui.surveys import system_name
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.operations.utilities import DescribeUtility, SetLogo
from services.identity.contract.types.utilities import CoordinateSystem, Theme

router = operator_pages()
Administrator = Annotated[Caller, access_to(DescribeUtility)]
SYSTEMS: tuple[CoordinateSystem, ...] = get_args(CoordinateSystem)


@router.get("/oppsett/vannverket")
async def show_utility(request: Request, caller: Administrator) -> Response:
    """Show the form for the utility's name, theme, language and survey coordinate system."""
    return await page(
        request,
        caller,
        "operator/utility.html",
        own=await own_utility(caller),
        themes=get_args(Theme),
        systems=[(str(c), system_name(f"EPSG:{c}", caller.language)) for c in SYSTEMS],
        languages=LANGUAGES,
        professions=await professions(caller),
    )


@router.post("/oppsett/vannverket")
@on_refusal(show_utility, centre="position")
async def describe_utility(request: Request, caller: Administrator) -> Response:
    """Save the utility's profile, with its own language first in the list of languages."""
    form = await read_form(request)
    own, system = form.text("language"), form.text("coordinate_system")
    values: dict[str, Any] = {
        **form.texts("name", "short_name", "logo_text", "theme", "private_forms"),
        "languages": [own, *(other for other in LANGUAGES if other != own)],
        "coordinate_system": int(system) if system.isdecimal() else system,
    }
    if position := form.text("position"):
        values["centre"] = read_point(position)
    await submit(request, caller, DescribeUtility, **values)
    return redirect("/oppsett/vannverket")


@router.post("/oppsett/brevhode")
@on_refusal(show_utility, **LETTERHEAD_FIELDS)
async def set_letterhead(request: Request, caller: Administrator) -> Response:
    letterhead = read_letterhead(await read_form(request))
    await submit(request, caller, DescribeUtility, letterhead=letterhead)
    return redirect("/oppsett/vannverket")


@router.post("/oppsett/fagomrader")
@on_refusal(show_utility)
async def choose_professions(request: Request, caller: Administrator) -> Response:
    """Save the professions that firms can choose from. Raises InvalidRequest if empty."""
    chosen = (await read_form(request)).all("professions")
    if not chosen:
        raise InvalidRequest(errors=[FieldError(field="professions", code="missing")])
    await submit(request, caller, DescribeUtility, professions=chosen)
    return redirect("/oppsett/vannverket")


@router.post("/oppsett/logo")
@on_refusal(show_utility, picture="logo")
async def set_logo(request: Request, caller: Administrator) -> Response:
    """Upload the utility's logo. Submitting no file restores the default logo."""
    content = await (await read_form(request)).content("logo")
    await submit(request, caller, SetLogo, picture=base64.b64encode(content).decode())
    return redirect("/oppsett/vannverket")
