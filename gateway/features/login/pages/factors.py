"""Pages for managing second factors: authenticator app, passkeys, recovery codes and mobile."""

from __future__ import annotations

from urllib.parse import quote

from fastapi import Request, Response

from gateway.features.login.qr import qr
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import SignedIn
from gateway.platform.texts import texts
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from gateway.ui.step_up import SECURITY, require_recent_step_up
from services.chassis.ids import new_id
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginTotp,
    ConfirmTotp,
    ListPasskeys,
    MakeRecoveryCodes,
    RemovePasskey,
    RemoveTotp,
    RenamePasskey,
)
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange

router = shared_pages()
APP = f"{SECURITY}/app"
PASSKEYS = f"{SECURITY}/passnokler"
CODES = f"{SECURITY}/koder"
MOBILE = f"{SECURITY}/mobil"


@router.get(APP)
async def show_app(request: Request, caller: SignedIn) -> Response:
    """Show the authenticator app's QR code. The app is not active until a code is confirmed."""
    factors = await require_recent_step_up(caller)
    if factors.totp_since and request.method == "GET" and "flytt" not in request.query_params:
        return redirect(SECURITY)
    begun = await caller.call(BeginTotp(replace=True), step=new_id())
    return await page(
        request,
        caller,
        "shared/security/app.html",
        secret=" ".join(begun.secret[at : at + 4] for at in range(0, len(begun.secret), 4)),
        qr=qr(begun.uri, texts().text("security.app.qr", caller.language)),
        uri=begun.uri,
    )


@router.post(APP)
@on_refusal(show_app)
async def confirm_app(request: Request, caller: SignedIn) -> Response:
    """Confirm the authenticator app's first code. A wrong code leaves the scanned key valid."""
    await submit(request, caller, ConfirmTotp, code=(await read_form(request)).text("code"))
    return redirect(f"{SECURITY}?gjort=app")


@router.post(f"{APP}/fjern")
async def remove_app(request: Request, caller: SignedIn) -> Response:
    """Remove the user's authenticator app."""
    await submit(request, caller, RemoveTotp)
    return redirect(f"{SECURITY}?gjort=app_fjernet")


@router.get(PASSKEYS)
async def show_passkeys(request: Request, caller: SignedIn) -> Response:
    await require_recent_step_up(caller)
    rows = await caller.call(ListPasskeys())
    return await page(request, caller, "shared/security/passkeys.html", passkeys=rows.items)


@router.post(PASSKEYS)
@on_refusal(show_passkeys)
async def add_passkey(request: Request, caller: SignedIn) -> Response:
    """Register a passkey from the WebAuthn response that a script put in the form."""
    form = await read_form(request)
    await submit(request, caller, AddPasskey, name=form.text("name"), credential=form.text("code"))
    return redirect(f"{SECURITY}?gjort=passnokkel")


@router.post(PASSKEYS + "/{passkey_id}/navn")
@on_refusal(show_passkeys)
async def rename_passkey(request: Request, caller: SignedIn, passkey_id: str) -> Response:
    name = (await read_form(request)).text("new_name")
    await submit(request, caller, RenamePasskey, passkey_id=passkey_id, name=name)
    return redirect(PASSKEYS)


@router.post(PASSKEYS + "/{passkey_id}/fjern")
async def remove_passkey(request: Request, caller: SignedIn, passkey_id: str) -> Response:
    await submit(request, caller, RemovePasskey, passkey_id=passkey_id)
    return redirect(f"{SECURITY}?gjort=passnokkel_fjernet")


@router.get(CODES)
async def show_codes(request: Request, caller: SignedIn) -> Response:
    """Show how many recovery codes remain. The codes are shown only when generated."""
    factors = await require_recent_step_up(caller)
    template = "shared/security/codes.html"
    return await page(request, caller, template, left=factors.recovery_left, codes=[], file="")


@router.post(CODES)
async def make_codes(request: Request, caller: SignedIn) -> Response:
    """Generate ten recovery codes and show them once, uncached. A reload shows only the count."""
    try:
        codes = (await submit(request, caller, MakeRecoveryCodes)).codes
    except RemoteRefusal as refusal:
        if refusal.code == "AlreadyDone":
            return redirect(CODES)
        raise
    file = "data:text/plain;charset=utf-8," + quote("\r\n".join(codes) + "\r\n")
    template = "shared/security/codes.html"
    return await page(request, caller, template, left=len(codes), codes=codes, file=file)


@router.get(MOBILE)
async def show_mobile(request: Request, caller: SignedIn) -> Response:
    """Show the masked current mobile number and the form for changing it."""
    hint = (await require_recent_step_up(caller)).mobile_hint
    return await _mobile_page(request, caller, stage="number", hint=hint)


async def _mobile_page(
    request: Request, caller: SignedIn, stage: str = "", hint: str = ""
) -> Response:
    """Render the mobile number form at `stage`: `number`, or the `code` sent to it."""
    form = await read_form(request)
    return await page(
        request,
        caller,
        "shared/security/mobile.html",
        stage=stage or ("code" if form.text("stage") == "code" else "number"),
        mobile=form.text("mobile"),
        hint=hint,
    )


@router.post(MOBILE)
@on_refusal(_mobile_page)
async def change_mobile(request: Request, caller: SignedIn) -> Response:
    """Send a code to the new number, or confirm it. The old number and the email are notified."""
    form = await read_form(request)
    if form.text("stage") == "code":
        await submit(request, caller, ConfirmMobileChange, code=form.text("code"))
        return redirect(f"{SECURITY}?gjort=mobil")
    await submit(
        request, caller, BeginMobileChange, mobile=form.text("mobile"), caller=caller.origin
    )
    return await _mobile_page(request, caller, stage="code")
