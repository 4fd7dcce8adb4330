"""A firm registers itself: who it is, who administers it, and proof of phone and e-mail."""

from __future__ import annotations

import json
from typing import Annotated, Any, get_args
from urllib.parse import quote

from fastapi import Query, Request, Response

from gateway.features.firms.contractor.find_firm import is_private
from gateway.features.login.pages.login import from_cookie
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Public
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
from gateway.ui.page import page, redirect
from gateway.ui.professions import to_choose
from gateway.ui.routes import contractor_pages
from services.identity.contract.operations.firms import LookUpFirm
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveEmail,
    ProveMobile,
    RegisterFirm,
    ResendRegistrationCode,
)
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.registration import RegistrationReceipt
from services.identity.contract.types.users import AccountWarning

router = contractor_pages()
PROGRESS = "registration"
"""How far this browser has come; nothing that is secret."""
_A_DAY = 24 * 3600
_LONGEST_ID = 100
WARNINGS = get_args(AccountWarning)
SENT_AGAIN = {"resend": "mobile", "resend-email": "email"}
"""What a new code or link proves, by the button that asks for it."""


@router.get("/registrer")
async def show_registration(
    request: Request, caller: Public, sok: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """The form, with what was searched for already in it."""
    refused = refused_form(request)
    return await _form_page(request, caller, refused.typed if refused else prefill(sok))


@router.post("/registrer")
@on_refusal(show_registration)
async def register(request: Request, caller: Public) -> Response:
    """Looks the firm up, or registers it."""
    form = await read_form(request)
    if form.text("go") == "lookup":
        return await _look_up(request, caller, form)
    known = {"utility": caller.default_utility, "caller": caller.origin}
    return _to_progress(await submit(request, caller, RegisterFirm, **_values(form), **known))


@router.get("/registrer/{registration_id}")
async def show_progress(request: Request, caller: Public, registration_id: str) -> Response:
    """What is proven and what is left."""
    return await _progress_page(request, caller, registration_id)


@router.post("/registrer/{registration_id}")
@on_refusal(show_progress)
async def prove_mobile(request: Request, caller: Public, registration_id: str) -> Response:
    """The code from the SMS, or a new one, or the e-mail anew."""
    form = await read_form(request)
    known = {"registration_id": registration_id}
    if proves := SENT_AGAIN.get(form.text("go")):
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
    """The link in the e-mail; a button proves it, since mail scanners open links too."""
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
    """The address is proven."""
    token = (await read_form(request)).text("token")
    proof = {"registration_id": registration_id, "token": token}
    return _to_progress(await submit(request, caller, ProveEmail, **proof))


def _values(form: PostedForm) -> dict[str, Any]:
    """The form as the contract wants it; the password as it was typed."""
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
            "mobile": form.text("admin.mobile"),
            "password": form.data.get("password", ""),
            "language": form.text("admin.language", "nb"),
        },
    }


async def _look_up(request: Request, caller: Caller, form: PostedForm) -> Response:
    """Name and municipality from Enhetsregisteret, without scripts."""
    typed = form.typed()
    values: dict[str, Any] = {"status": 200}
    answer = None
    try:
        asked = validate(LookUpFirm, {"orgnr": form.text("orgnr"), "caller": caller.origin})
        answer = await or_none(caller.call(asked))
    except FAILURES as failure:
        values["problem"] = problem_for(caller, failure)
    if answer and answer.found:
        typed["firm.name"], typed["firm.municipality"] = answer.name, answer.municipality
    return await _form_page(request, caller, typed, registry=answer or "unavailable", **values)


def prefill(q: str) -> dict[str, str]:
    """What was looked for and not found, as the field it belongs to."""
    if not q.strip() or is_private(q):
        return {}
    is_number = all(part.isdigit() for part in q.split())
    return {"orgnr" if is_number else "firm.name": q.strip()}


async def _form_page(
    request: Request, caller: Caller, typed: dict[str, Any], **values: Any
) -> Response:
    """The form; which professions there are is identity's to say."""
    trades = await caller.call(ListTrades(utility=caller.default_utility))
    private = is_private(str(typed.get("orgnr", "")))
    return await page(
        request,
        caller,
        "contractor/register.html",
        typed=typed | {"orgnr": ""} if private else typed,
        professions=to_choose(trades.professions),
        private=private,
        **{"registry": None, **values},
    )


async def _progress_page(
    request: Request, caller: Caller, registration_id: str, *, sent_again: str = ""
) -> Response:
    kept = from_cookie(request, PROGRESS)
    known = kept if kept.get("id") == registration_id else {}
    if len(registration_id) <= _LONGEST_ID:  # the link may have been opened on another device
        asked = GetRegistration(registration_id=registration_id)
        known = known | _as_kept(await or_none(caller.call(asked)))
    return await page(
        request,
        caller,
        "contractor/register_progress.html",
        registration_id=registration_id,
        hint=known.get("hint", ""),
        mobile_proven=known.get("mobile") == "yes",
        email_proven=known.get("email") == "yes",
        warnings=[each for each in known.get("warnings", "").split() if each in WARNINGS],
        sent_again=sent_again,
    )


def _as_kept(receipt: RegistrationReceipt | None) -> dict[str, str]:
    """What is known now; a warning that was given stays given."""
    if receipt is None:
        return {}
    return {
        "hint": receipt.hint,
        "mobile": "yes" if receipt.mobile_proven else "no",
        "email": "yes" if receipt.email_proven else "no",
    }


def _to_progress(receipt: RegistrationReceipt) -> Response:
    """On to what is left, which the browser remembers."""
    response = redirect(f"/registrer/{receipt.registration_id}")
    kept = {
        "id": receipt.registration_id,
        "warnings": " ".join(receipt.warnings),
        **_as_kept(receipt),
    }
    response.set_cookie(
        PROGRESS,
        quote(json.dumps(kept)),
        max_age=_A_DAY,
        httponly=True,
        samesite="lax",
        path="/registrer",
    )
    return response
