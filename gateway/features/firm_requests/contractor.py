"""Contractor portal pages to ask for more time or for a case, and to answer or withdraw."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    ListFirmRequests,
    RequestMoreTime,
    RequestTakeover,
    WithdrawFirmRequest,
)
from services.cases.contract.operations.reading import GetCase

router = contractor_pages()
PAGE = "/foresporsler"


@router.get(PAGE)
async def show_requests(request: Request, caller: Contractor) -> Response:
    found = await caller.call(ListFirmRequests())
    return await page(request, caller, "contractor/requests.html", requests=found.items)


@router.get("/saker/{case_id}/mer-tid")
async def show_time_form(request: Request, caller: Contractor, case_id: str) -> Response:
    """Show the form that asks for more time, or why the firm cannot ask now."""
    case = await caller.call(GetCase(case_id=case_id))
    return await page(request, caller, "contractor/more_time.html", case=case)


@router.post("/saker/{case_id}/mer-tid")
@on_refusal(show_time_form)
async def request_more_time(request: Request, caller: Contractor, case_id: str) -> Response:
    values = (await read_form(request)).texts("until", "reason")
    await submit(request, caller, RequestMoreTime, case_id=case_id, **values)
    return redirect(f"/saker/{case_id}#foresporsler")


@router.get(f"{PAGE}/overta")
async def show_takeover_form(request: Request, caller: Contractor) -> Response:
    """Show the form that asks for another firm's case."""
    return await page(request, caller, "contractor/takeover.html")


@router.post(f"{PAGE}/overta")
@on_refusal(show_takeover_form)
async def request_takeover(request: Request, caller: Contractor) -> Response:
    """Ask to take over a case."""
    values = (await read_form(request)).texts("number", "proof", "reason")
    await submit(request, caller, RequestTakeover, **values)
    return redirect(PAGE)


@router.post(PAGE + "/{firm_request_id}/svar")
@on_refusal(show_requests)
async def answer_takeover(request: Request, caller: Contractor, firm_request_id: str) -> Response:
    """Consent to a takeover, or decline it."""
    form = await read_form(request)
    values = {"consent": form.text("go") == "consent", "reason": form.text("reason")}
    await submit(request, caller, AnswerTakeover, firm_request_id=firm_request_id, **values)
    return redirect(PAGE)


@router.post(PAGE + "/{firm_request_id}/trekk")
@on_refusal(show_requests)
async def withdraw(request: Request, caller: Contractor, firm_request_id: str) -> Response:
    await submit(request, caller, WithdrawFirmRequest, firm_request_id=firm_request_id)
    return redirect(PAGE)
