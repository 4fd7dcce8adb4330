"""Pages for changing a password and for resetting it through an emailed link."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.login.pages.login import RESET
from gateway.platform.session import Public, SignedIn
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from gateway.ui.step_up import SECURITY, require_recent_step_up
from services.identity.contract.operations.passwords import (
    AskPasswordReset,
    ChangePassword,
    ResetPassword,
)

router = shared_pages()


@router.get(f"{SECURITY}/passord")
async def show_password(request: Request, caller: SignedIn) -> Response:
    """Show the password change form. Typed passwords are never redisplayed."""
    await require_recent_step_up(caller)
    return await page(request, caller, "shared/security/password.html")


@router.post(f"{SECURITY}/passord")
@on_refusal(show_password)
async def change_password(request: Request, caller: SignedIn) -> Response:
    """Change the password and end the user's other sessions."""
    data = (await read_form(request)).data
    values = {name: data.get(name, "") for name in ("current", "password")}
    await submit(request, caller, ChangePassword, **values)
    return redirect(f"{SECURITY}?gjort=passord")


@router.get("/glemt-passord")
async def show_forgotten_password(request: Request, caller: Public) -> Response:
    """Show the form for requesting a password reset link."""
    return await page(request, caller, "shared/security/forgotten.html", asked=False)


@router.post("/glemt-passord")
@on_refusal(show_forgotten_password)
async def ask_for_link(request: Request, caller: Public) -> Response:
    """Email a password reset link. The response does not reveal whether the account exists."""
    await submit(
        request,
        caller,
        AskPasswordReset,
        email=(await read_form(request)).text("email"),
        portal=caller.portal,
        utility=caller.default_utility,
        caller=caller.origin,
    )
    return await page(request, caller, "shared/security/forgotten.html", asked=True)


@router.get("/nytt-passord")
async def show_reset(
    request: Request, caller: Public, kode: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """Show the new password form. Opening the emailed link does not consume its token."""
    token = kode or (await read_form(request)).text("token")
    return await page(request, caller, "shared/security/new_password.html", token=token)


@router.post("/nytt-passord")
@on_refusal(show_reset)
async def reset_password(request: Request, caller: Public) -> Response:
    """Set the new password and redirect to the login, which still requires a second factor."""
    form = await read_form(request)
    password = form.data.get("password", "")
    await submit(request, caller, ResetPassword, token=form.text("token"), password=password)
    return redirect(f"/logg-inn?utlogget={RESET}")
