"""Mobile number enrolment at login, for accounts that predate mandatory two-factor login."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.login.pages.login import open_portal, pending_login
from gateway.platform.session import Caller, Public, cookies
from gateway.platform.session.cookies import login_attempt
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from services.identity.contract.operations.login import BeginMobileEnrolment, ConfirmMobileEnrolment

router = shared_pages()
PATH = "/logg-inn/mobil"
TEMPLATE = "shared/login_mobile.html"


@router.get(PATH)
async def show_enrolment(
    request: Request, caller: Public, bevis: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """Show the current enrolment stage: open the emailed link, or enter the mobile number."""
    if caller.session:
        return redirect("/")
    stage = "number" if bevis else "link"
    if bevis and cookies.ATTEMPT not in request.cookies:  # login began in another browser
        stage = "elsewhere"
    return await page(request, caller, TEMPLATE, stage=stage, token=bevis)


async def _show_again(request: Request, caller: Caller) -> Response:
    form = await read_form(request)
    stage = "code" if form.text("stage") == "code" else "number"
    return await page(request, caller, TEMPLATE, stage=stage, token=form.text("token"))


@router.post(PATH)
@on_refusal(_show_again)
async def enrol(request: Request, caller: Public) -> Response:
    """Send a code to the mobile number, or verify the code, save the number and log in."""
    form = await read_form(request)
    known = {"attempt": login_attempt(request), "caller": caller.origin}
    if form.text("stage") == "code":
        code = "".join(form.text("code").split())
        opened = await submit(request, caller, ConfirmMobileEnrolment, code=code, **known)
        return open_portal(opened, caller, pending_login(request))
    mobile, proof = form.text("mobile"), form.text("token")
    await submit(request, caller, BeginMobileEnrolment, mobile=mobile, proof=proof, **known)
    return await page(request, caller, TEMPLATE, stage="code", token="")
