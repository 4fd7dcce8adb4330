"""Ways to prove oneself: an authenticator app, passkeys, recovery codes, the mobile number."""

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
    """The code to scan; nothing is a factor before its first code."""
    factors = await require_recent_step_up(caller)
    if factors.totp_since:
        return redirect(SECURITY)
    begun = await caller.call(BeginTotp(), step=new_id())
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
    """The first code. A wrong one leaves the scanned key as it is."""
    await submit(request, caller, ConfirmTotp, code=(await read_form(request)).text("code"))
    return redirect(f"{SECURITY}?gjort=app")


@router.post(f"{APP}/fjern")
async def remove_app(request: Request, caller: SignedIn) -> Response:
    """Its codes open nothing any more."""
    await submit(request, caller, RemoveTotp)
    return redirect(f"{SECURITY}?gjort=app_fjernet")


@router.get(PASSKEYS)
async def show_passkeys(request: Request, caller: SignedIn) -> Response:
    """Those one has, and a new one."""
    await require_recent_step_up(caller)
    rows = await caller.call(ListPasskeys())
    return await page(request, caller, "shared/security/passkeys.html", passkeys=rows.items)


@router.post(PASSKEYS)
@on_refusal(show_passkeys)
async def add_passkey(request: Request, caller: SignedIn) -> Response:
    """The answer of the authenticator; a script put it into the form."""
    form = await read_form(request)
    await submit(request, caller, AddPasskey, name=form.text("name"), credential=form.text("code"))
    return redirect(f"{SECURITY}?gjort=passnokkel")


@router.post(PASSKEYS + "/{passkey_id}/navn")
@on_refusal(show_passkeys)
async def rename_passkey(request: Request, caller: SignedIn, passkey_id: str) -> Response:
    """Only the name."""
    name = (await read_form(request)).text("new_name")
    await submit(request, caller, RenamePasskey, passkey_id=passkey_id, name=name)
    return redirect(PASSKEYS)


@router.post(PASSKEYS + "/{passkey_id}/fjern")
async def remove_passkey(request: Request, caller: SignedIn, passkey_id: str) -> Response:
    """It opens nothing any more."""
    await submit(request, caller, RemovePasskey, passkey_id=passkey_id)
    return redirect(f"{SECURITY}?gjort=passnokkel_fjernet")


@router.get(CODES)
async def show_codes(request: Request, caller: SignedIn) -> Response:
    """How many are left; the codes themselves are shown when they are made."""
    factors = await require_recent_step_up(caller)
    template = "shared/security/codes.html"
    return await page(request, caller, template, left=factors.recovery_left, codes=[], file="")


@router.post(CODES)
async def make_codes(request: Request, caller: SignedIn) -> Response:
    """Ten new ones on the answer itself, which no cache keeps; a reload tells how many."""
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
    """The number as it is, and a field for another."""
    hint = (await require_recent_step_up(caller)).mobile_hint
    return await _mobile_page(request, caller, stage="number", hint=hint)


async def _mobile_page(
    request: Request, caller: SignedIn, stage: str = "", hint: str = ""
) -> Response:
    """`stage` is what comes next: a `number`, or the `code` that was sent to it."""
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
    """First the number, then the code that was sent to it; both old contacts are told."""
    form = await read_form(request)
    if form.text("stage") == "code":
        await submit(request, caller, ConfirmMobileChange, code=form.text("code"))
        return redirect(f"{SECURITY}?gjort=mobil")
    await submit(
        request, caller, BeginMobileChange, mobile=form.text("mobile"), caller=caller.origin
    )
    return await _mobile_page(request, caller, stage="code")
