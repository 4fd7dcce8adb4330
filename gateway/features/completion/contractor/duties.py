"""Contractor portal pages for listing and answering permit obligations."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.cases.case_page_data import case_page_data
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import upload_files
from services.cases.contract.operations.duties import AnswerDuty, ListDuties

router = contractor_pages()


@router.get("/plikter")
async def list_duties(request: Request, caller: Contractor, cursor: str = "") -> Response:
    """List the open permit obligations of all the firm's cases, soonest due first."""
    found = await caller.call(ListDuties(cursor=cursor))
    return await page(request, caller, "contractor/duties.html", found=found)


@router.get("/saker/{case_id}/plikter/{duty_id}")
async def show_duty(request: Request, caller: Contractor, case_id: str, duty_id: str) -> Response:
    """Show a permit obligation with its form, or with its answer if it is fulfilled."""
    data = await case_page_data(caller, case_id)
    duty = next((each for each in data.case.duties if each.duty_id == duty_id), None)
    if duty is None:
        raise PageNotFound
    return await page(request, caller, "contractor/duty.html", duty=duty, **data.values)


@router.post("/saker/{case_id}/plikter/{duty_id}")
@on_refusal(show_duty, document_ids="documents")
async def answer_duty(request: Request, caller: Contractor, case_id: str, duty_id: str) -> Response:
    """Answer a permit obligation with text, and a number and files where required."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    files = await upload_files(
        request, caller, form.files("files"), case_id=case_id, answers=duty_id, field="documents"
    )
    values = {
        "case_id": case_id,
        "duty_id": duty_id,
        "text": form.text("text"),
        "number": form.number("number"),
        "document_ids": form.all("documents") + files,
    }
    await caller.call_with_retry(form.request(AnswerDuty, values), "DocumentNotReady")
    return redirect(f"/saker/{case_id}#plikter")
