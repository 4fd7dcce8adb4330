"""Firm self-registration: firm details, administrator, and phone and email verification."""

from __future__ import annotations

import json
from typing import Annotated, Any, get_args
from urllib.parse import quote

from fastapi import Query, Request, Response

from gateway.features.firms.contractor.find_firm import is_national_id
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Public
from gateway.platform.session.cookies import read_json_cookie
from gateway.ui.forms import (
    FAILURES,
    PostedForm,
    on_refusal,
    problem_for,
    read_form,
    refused_form,
    submit,
    validate,
)
from gateway.ui.page import has_sms, page, redirect
from gateway.ui.professions import profession_options
from gateway.ui.routes import contractor_pages
from services.chassis import clock
from services.identity.contract.operations.firms import LookUpFirm
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveEmail,
    ProveMobile,
    RegisterFirm,
    ResendRegistrationCode,
)
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.firms import approval_expected_on
from services.identity.contract.types.registration import RegistrationReceipt
from services.identity.contract.types.users import AccountWarning

router = contractor_pages()
PROGRESS = "registration"
"""The name of the cookie that stores registration progress. It holds no secrets."""
_PROGRESS_COOKIE_SECONDS = 24 * 3600
_LONGEST_ID = 100
WARNINGS = get_args(AccountWarning)
RESEND_BUTTONS = {"resend": "mobile", "resend-email": "email"}
"""Maps each resend button to the contact detail that it verifies."""


@router.get("/registrer")
async def show_registration(
    request: Request, caller: Public, sok: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """Show the registration form, prefilled from the firm search."""
    refused = refused_form(request)
    return await _form_page(request, caller, refused.typed if refused else prefill(sok))


@router.post("/registrer")
@on_refusal(show_registration)
async def register(request: Request, caller: Public) -> Response:
    """Register the firm, or look it up in Enhetsregisteret if that button was pressed."""
    form = await read_form(request)
    if form.text("go") == "lookup":
        return await _look_up(request, caller, form)
    known = {"utility": caller.default_utility, "caller": caller.origin}
    return _to_progress(await submit(request, caller, RegisterFirm, **_values(form), **known))


@router.get("/registrer/{registration_id}")
async def show_progress(request: Request, caller: Public, registration_id: str) -> Response:
    """Show which verification steps are done and which remain."""
    return await _progress_page(request, caller, registration_id)


@router.post("/registrer/{registration_id}")
@on_refusal(show_progress)
async def prove_mobile(request: Request, caller: Public, registration_id: str) -> Response:
    """Verify the SMS code, or resend the code or the verification email."""
    form = await read_form(request)
    known = {"registration_id": registration_id}
    if proves := RESEND_BUTTONS.get(form.text("go")):
        again = {**known, "proves": proves, "caller": caller.origin}
        await submit(request, caller, ResendRegistrationCode, **again)
        return await _progress_page(request, caller, registration_id, sent_again=proves)
    code = "".join(form.text("code").split())
    return _to_progress(await submit(request, caller, ProveMobile, **known, code=code))


@router.get("/registrer/{registration_id}/epost")
async def show_email_proof(
    request: Request,
    caller: Public,
    registration_id: str,
    token: Annotated[str, Query(max_length=200)] = "",
) -> Response:
    """Show the email verification page. It needs a click, as mail scanners open links."""
    return await page(
        request,
        caller,
        "contractor/register_email.html",
        registration_id=registration_id,
        token=token or (await read_form(request)).text("token"),
    )


@router.post("/registrer/{registration_id}/epost")
@on_refusal(show_email_proof)
async def prove_email(request: Request, caller: Public, registration_id: str) -> Response:
    """Verify the administrator's email address."""
    token = (await read_form(request)).text("token")
    proof = {"registration_id": registration_id, "token": token}
    return _to_progress(await submit(request, caller, ProveEmail, **proof))


def _values(form: PostedForm) -> dict[str, Any]:
    """Convert the form to `RegisterFirm` fields. The password is not trimmed."""
    return {
        "orgnr": form.text("orgnr"),
        "firm": {
            "name": form.text("firm.name"),
            "municipality": form.text("firm.municipality"),
            "phone": form.text("firm.phone"),
            "emails": {
                "post": form.text("firm.emails.post"),
                "invoice": form.text("firm.emails.invoice") or None,
            },
        },
        "professions": form.all("professions"),
        "admin": {
            "name": form.text("admin.name"),
            "email": form.text("admin.email"),
            "mobile": form.text("admin.mobile") or None,
            "password": form.data.get("password", ""),
            "language": form.text("admin.language", "nb"),
        },
    }


async def _look_up(request: Request, caller: Caller, form: PostedForm) -> Response:
    """Fill in the name and municipality from Enhetsregisteret, without JavaScript."""
    typed = form.typed()
    values: dict[str, Any] = {"status": 200}
    answer = None
    try:
        requested = validate(LookUpFirm, {"orgnr": form.text("orgnr"), "caller": caller.origin})
        answer = await or_none(caller.call(requested))
    except FAILURES as failure:
        values["problem"] = problem_for(caller, failure)
    if answer and answer.found:
        typed["firm.name"] = answer.suggested_name or answer.name
        typed["firm.municipality"] = answer.municipality
    return await _form_page(request, caller, typed, registry=answer or "unavailable", **values)


def prefill(q: str) -> dict[str, str]:
    """Return registration form defaults from a firm search `q` that found nothing.

    Digits fill in the organisation number and other text the firm name. A national identity number
    is ignored.
    """
    if not q.strip() or is_national_id(q):
        return {}
    is_number = all(part.isdigit() for part in q.split())
    return {"orgnr" if is_number else "firm.name": q.strip()}


async def _form_page(
    request: Request, caller: Caller, typed: dict[str, Any], **values: Any
) -> Response:
    """Render the registration form with the professions from the identity service."""
    trades = await caller.call(ListTrades(utility=caller.default_utility))
    private = is_national_id(str(typed.get("orgnr", "")))
    return await page(
        request,
        caller,
        "contractor/register.html",
        typed=typed | {"orgnr": ""} if private else typed,
        professions=profession_options(trades.professions),
        private=private,
        registry=values.pop("registry", None),
        **values,
    )


async def _progress_page(
    request: Request, caller: Caller, registration_id: str, *, sent_again: str = ""
) -> Response:
    kept = read_json_cookie(request, PROGRESS)
    known = kept if kept.get("id") == registration_id else {}
    if len(registration_id) <= _LONGEST_ID:  # the link may have been opened on another device
        query = GetRegistration(registration_id=registration_id)
        known = known | _cookie_values(await or_none(caller.call(query)))
    return await page(
        request,
        caller,
        "contractor/register_progress.html",
        registration_id=registration_id,
        hint=known.get("hint", ""),
        asks_mobile=has_sms(request) and bool(known.get("hint") or known.get("mobile") != "yes"),
        mobile_proven=known.get("mobile") == "yes",
        email_proven=known.get("email") == "yes",
        warnings=[each for each in known.get("warnings", "").split() if each in WARNINGS],
        sent_again=sent_again,
        expected_on=approval_expected_on(clock.now()),
    )


def _cookie_values(receipt: RegistrationReceipt | None) -> dict[str, str]:
    """Return the progress cookie's values from the registration reply, without its warnings."""
    if receipt is None:
        return {}
    return {
        "hint": receipt.hint,
        "mobile": "yes" if receipt.mobile_proven else "no",
        "email": "yes" if receipt.email_proven else "no",
    }


def _to_progress(receipt: RegistrationReceipt) -> Response:
    """Redirect to the progress page and store the progress in a cookie."""
    response = redirect(f"/registrer/{receipt.registration_id}")
    kept = {
        "id": receipt.registration_id,
        "warnings": " ".join(receipt.warnings),
        **_cookie_values(receipt),
    }
    response.set_cookie(
        PROGRESS,
        quote(json.dumps(kept)),
        max_age=_PROGRESS_COOKIE_SECONDS,
        httponly=True,
        samesite="lax",
        path="/registrer",
    )
    return response
