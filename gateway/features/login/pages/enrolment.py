"""Enrolment at login of an account's second factor: a mobile number, or an app."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.login.pages.login import open_portal, pending_login
from gateway.features.login.qr import qr
from gateway.platform.session import Caller, Public, cookies
from gateway.platform.session.cookies import login_attempt
from gateway.platform.texts import texts
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from services.identity.contract.operations.login import (
    BeginAppEnrolment,
    BeginMobileEnrolment,
    ConfirmAppEnrolment,
    ConfirmMobileEnrolment,
)

router = shared_pages()
PATH = "/logg-inn/mobil"
APP_PATH = "/logg-inn/app"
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


@router.get(APP_PATH)
async def show_app_enrolment(
    request: Request, caller: Public, bevis: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """Show the app's QR code, once the emailed link is open in the browser that is logging in."""
    if not bevis or cookies.ATTEMPT not in request.cookies:
        return await show_enrolment(request, caller, bevis)
    new = await caller.call(BeginAppEnrolment(attempt=login_attempt(request), proof=bevis))
    code = qr(new.uri, texts().text("security.app.scan", caller.language))
    return await page(
        request,
        caller,
        "shared/security/app.html",
        qr=code,
        uri=new.uri,
        secret=new.secret,
        enrolling=True,
    )


@router.post(APP_PATH)
@on_refusal(show_app_enrolment)
async def enrol_app(
    request: Request, caller: Public, bevis: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """Verify the app's first code and log in."""
    code = "".join((await read_form(request)).text("code").split())
    known = {"attempt": login_attempt(request), "proof": bevis, "caller": caller.origin}
    opened = await submit(request, caller, ConfirmAppEnrolment, code=code, **known)
    return open_portal(opened, caller, pending_login(request))
