"""Contractor portal pages for the firm's profile, utility approvals and qualifications."""

from __future__ import annotations

from typing import Any

from fastapi import Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Contractor
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.forms import (
    PostedForm,
    on_refusal,
    read_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.professions import profession_options
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import upload_firm_file
from services.documents.contract.operations import ListFirmLetters
from services.identity.contract.operations.firm_profile import (
    AskUtility,
    GetFirmProfile,
    ListFirmStandings,
    UpdateFirm,
)
from services.identity.contract.operations.qualifications import (
    DropQualification,
    ListQualifications,
    StateQualification,
)
from services.identity.contract.operations.trades import ListTrades

router = contractor_pages()
ADDRESSES = ("post", "invoice", "contact")
QUALIFICATIONS = "/foretaket/kompetanse"


@router.get("/foretaket")
async def show_firm(request: Request, caller: Contractor) -> Response:
    """Show the firm's profile, which its administrators can edit."""
    firm = await caller.call(GetFirmProfile())
    trades = await caller.call(ListTrades(utility=caller.utility))
    held = {*firm.professions, *(each.code for each in firm.wanted_trades)}
    return await page(
        request,
        caller,
        "contractor/firm.html",
        firm=firm,
        professions=profession_options(trades.professions, held),
        under_way={change.purpose: change for change in firm.under_way},
        saved="lagret" in request.query_params,
        letters=await or_none(caller.call(ListFirmLetters())),
    )


@router.post("/foretaket")
@on_refusal(show_firm)
async def update_firm(request: Request, caller: Contractor) -> Response:
    """Update or confirm the firm's profile. New email addresses apply once verified."""
    form = await read_form(request)
    await submit(
        request, caller, UpdateFirm, **({} if form.text("go") == "confirm" else _profile(form))
    )
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return redirect("/foretaket?lagret=1")


def _profile(form: PostedForm) -> dict[str, Any]:
    """Convert the form to `UpdateFirm` fields. An empty optional address is removed."""
    emails = {name: text or None for name, text in form.texts(*ADDRESSES, prefix="emails.").items()}
    if emails["post"] is None:
        emails["post"] = ""
    texts = form.texts("name", "municipality", "phone", "language")
    return {**texts, "professions": form.all("professions"), "emails": emails}


@router.get("/foretaket/verk")
async def show_standings(request: Request, caller: Contractor) -> Response:
    """Show the firm's approval status at each utility."""
    standings = (await caller.call(ListFirmStandings())).items
    return await page(request, caller, "contractor/firm_utilities.html", standings=standings)


@router.post("/foretaket/verk")
@on_refusal(show_standings)
async def ask_utility(request: Request, caller: Contractor) -> Response:
    """Apply for approval at another utility."""
    utility = (await read_form(request)).text("utility")
    await submit(request, caller, AskUtility, utility=utility)
    return redirect("/foretaket/verk")


@router.get(QUALIFICATIONS)
async def show_qualifications(request: Request, caller: Contractor) -> Response:
    """List the firm's pending, verified and expiring qualifications."""
    stated, trades = await caller.call(ListQualifications()), await caller.call(ListTrades())
    return await page(
        request,
        caller,
        "contractor/qualifications.html",
        held=stated.items,
        types=trades.qualifications,
    )


@router.post(QUALIFICATIONS)
@on_refusal(show_qualifications)
async def state_qualification(request: Request, caller: Contractor) -> Response:
    """Submit a qualification with its proof, or withdraw one.

    The form is validated before the upload, so that an invalid date leaves no orphaned file.
    """
    form = await read_form(request)
    if drop := form.text("drop"):
        await submit(request, caller, DropQualification, qualification_id=drop)
        return redirect(QUALIFICATIONS)
    caller = with_idempotency_key(caller, form)
    texts = form.texts("type", "number", "holder", "issued_on", "expires_on")
    stated = validate(StateQualification, {name: text for name, text in texts.items() if text})
    for file in form.files("proof"):
        document = await upload_firm_file(request, caller, file)
        stated = stated.model_copy(update={"document_id": document.document_id})
    await caller.call(stated)
    return redirect(QUALIFICATIONS)
