"""Foretaket: its profile, the utilities that let it in, and what it has proven."""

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
from gateway.ui.professions import to_choose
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
    """The profile; its administrator changes it."""
    firm = await caller.call(GetFirmProfile())
    trades = await caller.call(ListTrades(utility=caller.utility))
    held = {*firm.professions, *(each.code for each in firm.wanted_trades)}
    return await page(
        request,
        caller,
        "contractor/firm.html",
        firm=firm,
        professions=to_choose(trades.professions, held),
        under_way={change.purpose: change for change in firm.under_way},
        saved="lagret" in request.query_params,
        letters=await or_none(caller.call(ListFirmLetters())),
    )


@router.post("/foretaket")
@on_refusal(show_firm)
async def update_firm(request: Request, caller: Contractor) -> Response:
    """What was changed counts from now on, a new address when it is proven."""
    form = await read_form(request)
    await submit(
        request, caller, UpdateFirm, **({} if form.text("go") == "confirm" else _profile(form))
    )
    gateway_of(request).part(SessionCheck).forget(caller.secret, caller.portal)
    return redirect("/foretaket?lagret=1")


def _profile(form: PostedForm) -> dict[str, Any]:
    """The form as the contract wants it; an optional address left empty goes."""
    emails = {name: text or None for name, text in form.texts(*ADDRESSES, prefix="emails.").items()}
    if emails["post"] is None:
        emails["post"] = ""
    texts = form.texts("name", "municipality", "phone", "language")
    return {**texts, "professions": form.all("professions"), "emails": emails}


@router.get("/foretaket/verk")
async def show_standings(request: Request, caller: Contractor) -> Response:
    """Where the firm stands with each utility."""
    standings = (await caller.call(ListFirmStandings())).items
    return await page(request, caller, "contractor/firm_utilities.html", standings=standings)


@router.post("/foretaket/verk")
@on_refusal(show_standings)
async def ask_utility(request: Request, caller: Contractor) -> Response:
    """One more is asked."""
    utility = (await read_form(request)).text("utility")
    await submit(request, caller, AskUtility, utility=utility)
    return redirect("/foretaket/verk")


@router.get(QUALIFICATIONS)
async def show_qualifications(request: Request, caller: Contractor) -> Response:
    """What is stated, verified, and about to run out."""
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
    """One more, with its proof, or one is taken back.

    The form is checked first, so that a wrong date leaves no file behind.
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
