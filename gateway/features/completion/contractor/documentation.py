"""Contractor portal pages for reporting completion and delivering final documentation."""

from __future__ import annotations

from dataclasses import replace

from fastapi import Request, Response

from gateway.features.cases.case_page_data import case_page_data
from gateway.features.cases.contractor.case import case_page
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller, Contractor
from gateway.ui.forms import (
    PostedForm,
    on_refusal,
    read_form,
    submit,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import upload_files
from services.cases.contract.operations.completion import (
    DeliverCompletion,
    DeliverFinalDocumentation,
    DeliverItem,
    TakeBackFile,
)
from services.cases.contract.types.as_built import SURVEY_KIND
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest

router = contractor_pages()
FORM_FIELDS = {"document_ids": "documents", "text": "text", "taken": "taken_at"}


@router.get("/saker/{case_id}/dokumentasjon")
async def show_documentation(request: Request, caller: Contractor, case_id: str) -> Response:
    """Show each checklist item with its deliveries, and a form for the missing ones."""
    data = await case_page_data(caller, case_id)
    return await page(request, caller, "contractor/documentation.html", **data.values)


@router.post("/saker/{case_id}/dokumentasjon/{item}")
@on_refusal(show_documentation)
async def deliver_item(request: Request, caller: Contractor, case_id: str, item: str) -> Response:
    """Deliver photos, documents or text for one checklist item."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    field = f"{item}.documents"
    documents = form.all(field) + await upload_files(
        request, caller, form.files(f"{item}.files"), case_id=case_id, answers=item, field=field
    )
    await _deliver(caller, form, case_id, item, documents)
    return redirect(f"/saker/{case_id}/dokumentasjon#del-{item}")


async def _deliver(
    caller: Caller, form: PostedForm, case_id: str, item: str, documents: list[str]
) -> None:
    taken_at = form.instant(f"{item}.taken_at")
    values = {
        "case_id": case_id,
        "item": item,
        "text": form.text(f"{item}.text"),
        "document_ids": documents,
        "taken": [{"document_id": each, "at": taken_at} for each in documents if taken_at],
    }
    try:
        await caller.call_with_retry(form.request(DeliverItem, values), "DocumentNotReady")
    except (InvalidRequest, RemoteRefusal) as refusal:
        refusal.errors = [_in_form_of(item, each) for each in refusal.errors]
        raise


def _in_form_of(item: str, error: FieldError) -> FieldError:
    """Point an error at the field of this item's form, since each item has its own."""
    field = FORM_FIELDS.get(error.field.partition(".")[0])
    return error.model_copy(update={"field": f"{item}.{field}"}) if field else error


@router.post("/saker/{case_id}/dokumentasjon/{item}/ta-tilbake")
@on_refusal(show_documentation)
async def take_back_file(request: Request, caller: Contractor, case_id: str, item: str) -> Response:
    """Withdraw a file that was delivered by mistake."""
    document_id = (await read_form(request)).text("document_id")
    known = {"case_id": case_id, "item": item, "document_id": document_id}
    await submit(request, caller, TakeBackFile, **known)
    return redirect(f"/saker/{case_id}/dokumentasjon#del-{item}")


@router.post("/saker/{case_id}/ferdig")
@on_refusal(case_page, text="built")
async def report_done(request: Request, caller: Contractor, case_id: str) -> Response:
    """Report the work as complete. Missing documentation can follow later."""
    form = await read_form(request)
    await _deliver_unsent(caller, form, case_id)
    completed_on = form.text("completed_on") or None
    await submit(
        request,
        caller,
        DeliverCompletion,
        case_id=case_id,
        completed_on=completed_on,
        text=form.text("built"),
        orders=form.text("orders") or None,
    )
    return redirect(f"/saker/{case_id}#status")


async def _deliver_unsent(caller: Caller, form: PostedForm, case_id: str) -> None:
    """Deliver the files and the note of each item whose own button was not pressed.

    Raises InvalidRequest if the firm should first see how such a survey compares with the permit.
    """
    values, surveys = (await case_page_data(caller, case_id)).values, []
    for each in values["case"].checklist.items:
        usable = [x for x in values["unsent"].get(each.item, ()) if x.state != "rejected"]
        has_note = form.text(f"{each.item}.text").split() not in ([], each.text.split())
        if each.status != "approved" and (usable or has_note):
            ids = [x.document_id for x in usable]
            await _deliver(replace(caller, key=new_id()), form, case_id, each.item, ids)
            surveys += usable if each.kind == SURVEY_KIND else []
    if not surveys:
        return
    as_built = (await case_page_data(caller, case_id)).added.get("as_built")
    if any(x.state != "accepted" for x in surveys) or (as_built and not as_built.comparison):
        raise InvalidRequest(errors=[FieldError(field="text", code="survey_not_compared")])
    if as_built and as_built.differing:
        raise InvalidRequest(errors=[FieldError(field="text", code="delivered_survey_differs")])


@router.post("/saker/{case_id}/lever")
@on_refusal(show_documentation, text="built")
async def send_documentation(request: Request, caller: Contractor, case_id: str) -> Response:
    """Submit the complete final documentation for the utility's review."""
    form = await read_form(request)
    is_edited = form.text("built").split() != form.text("built_before").split()
    text = form.text("built") if is_edited else None
    await submit(request, caller, DeliverFinalDocumentation, case_id=case_id, text=text)
    return redirect(f"/saker/{case_id}#status")
