"""Form handlers of the firm's case page. On error, the page is shown with the input intact."""

from __future__ import annotations

from typing import Any

from fastapi import Request, Response

from gateway.features.cases import dialogue
from gateway.features.cases.contractor.case import case_page
from gateway.features.cases.contractor.sending import NEW_DRAWING
from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form, submit, validate, with_idempotency_key
from gateway.ui.page import redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import remove_unsent, upload_files
from services.cases.contract.operations.appeals import AppealDecision, WithdrawAppeal
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.drafts import CreateCase, WithdrawCase
from services.cases.contract.operations.endings import ReportStart
from services.cases.contract.operations.parties import (
    EndParty,
    InviteParty,
    SetOwnReference,
    TakeContact,
)
from services.chassis.messages import FieldError, InvalidRequest

router = contractor_pages()


@router.post("/saker/{case_id}/melding")
@on_refusal(case_page, **dialogue.FIELDS)
async def write_message(request: Request, caller: Contractor, case_id: str) -> Response:
    await dialogue.send_message(request, caller, case_id)
    return redirect(f"/saker/{case_id}#meldinger-tittel")


@router.post("/saker/{case_id}/fjern-fil/{document_id}")
async def remove_file(
    request: Request, caller: Contractor, case_id: str, document_id: str
) -> Response:
    """Remove a file from an unsent form, preserving the typed text."""
    typed = await remove_unsent(request, caller, case_id, document_id)
    return await case_page(request, caller, case_id, typed=typed)


@router.post("/saker/{case_id}/trekk")
@on_refusal(case_page)
async def withdraw(request: Request, caller: Contractor, case_id: str) -> Response:
    reason = (await read_form(request)).text("reason")
    await submit(request, caller, WithdrawCase, case_id=case_id, reason=reason)
    return redirect(f"/saker/{case_id}")


@router.post("/saker/{case_id}/ettersend")
@on_refusal(case_page, document_ids="more_documents")
async def send_more(request: Request, caller: Contractor, case_id: str) -> Response:
    """Send additional text, files or both that the utility has not asked for."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    documents = form.all("more_documents") + await upload_files(
        request,
        caller,
        form.files("files"),
        case_id=case_id,
        answers="supplement",
        field="more_documents",
    )
    what = form.text("replaces")
    values: dict[str, Any] = {"is_drawing": True} if what == NEW_DRAWING else {"replaces": what}
    values |= {"case_id": case_id, "text": form.text("text"), "document_ids": documents}
    await caller.call_with_retry(form.request(SupplementCase, values), "DocumentNotReady")
    return redirect(f"/saker/{case_id}#sendt-senere")


@router.post("/saker/{case_id}/ny-tegning")
@on_refusal(case_page)
async def revise_drawing(request: Request, caller: Contractor, case_id: str) -> Response:
    """Begin the revision that a drawing needs once the case is approved."""
    drawing = (await read_form(request)).text("drawing")
    types = await caller.call(ListCaseTypes(utility=caller.utility))
    code = next((each.code for each in types.items if each.effect == "amends"), "")
    if not (drawing and code):
        error = FieldError(field="drawing", code="required" if code else "no_revisions")
        raise InvalidRequest(errors=[error])
    draft = await submit(
        request,
        caller,
        CreateCase,
        type=code,
        reference_case=case_id,
        replaces_drawings=[] if drawing == NEW_DRAWING else [drawing],
    )
    return redirect(f"/saker/{draft.case_id}")


@router.post("/saker/{case_id}/klage")
@on_refusal(case_page)
async def appeal(request: Request, caller: Contractor, case_id: str) -> Response:
    """Appeal the decision. Files are uploaded only after the text has been validated."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    values = {"case_id": case_id, "text": form.text("text")}
    validate(AppealDecision, values)
    documents = form.all("appeal_documents") + await upload_files(
        request,
        caller,
        form.files("files"),
        case_id=case_id,
        answers="appeal",
        field="appeal_documents",
    )
    whole = form.request(AppealDecision, {**values, "document_ids": documents})
    await caller.call_with_retry(whole, "DocumentNotReady")
    return redirect(f"/saker/{case_id}#status")


@router.post("/saker/{case_id}/trekk-klage")
@on_refusal(case_page)
async def withdraw_appeal(request: Request, caller: Contractor, case_id: str) -> Response:
    await submit(request, caller, WithdrawAppeal, case_id=case_id)
    return redirect(f"/saker/{case_id}#status")


@router.post("/saker/{case_id}/oppstart")
@on_refusal(case_page)
async def report_start(request: Request, caller: Contractor, case_id: str) -> Response:
    """Report that the approved work has started, which prevents the approval from lapsing."""
    started_on = (await read_form(request)).text("started_on") or None
    await submit(request, caller, ReportStart, case_id=case_id, started_on=started_on)
    return redirect(f"/saker/{case_id}#status")


@router.post("/saker/{case_id}/foretak")
@on_refusal(case_page)
async def invite_firm(request: Request, caller: Contractor, case_id: str) -> Response:
    form = await read_form(request)
    values = {**form.texts("orgnr", "role"), "right": form.text("right", "read")}
    await submit(request, caller, InviteParty, case_id=case_id, **values)
    return redirect(f"/saker/{case_id}#foretak-tittel")


@router.post("/saker/{case_id}/foretak/{party_id}/avslutt")
@on_refusal(case_page)
async def end_party(request: Request, caller: Contractor, case_id: str, party_id: str) -> Response:
    """Remove a firm from the case, or leave the case."""
    await submit(request, caller, EndParty, party_id=party_id)
    if (await read_form(request)).text("go") == "leave":
        return redirect("/saker?vis=medvirker")
    return redirect(f"/saker/{case_id}#foretak-tittel")


@router.post("/saker/{case_id}/kontakt")
@on_refusal(case_page)
async def take_contact(request: Request, caller: Contractor, case_id: str) -> Response:
    """Make the caller the firm's contact person on the case."""
    await submit(request, caller, TakeContact, case_id=case_id)
    return redirect(f"/saker/{case_id}#foretak-tittel")


@router.post("/saker/{case_id}/referanse")
@on_refusal(case_page)
async def set_own_reference(request: Request, caller: Contractor, case_id: str) -> Response:
    typed = (await read_form(request)).text("own_reference")
    await submit(request, caller, SetOwnReference, case_id=case_id, own_reference=typed)
    return redirect(f"/saker/{case_id}")
