"""The operator portal's page for redacting a shielded PDF."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.documents.generated_pdf import serve_once
from gateway.features.documents.operator.way_back import access_request_of, page_after_redaction
from gateway.platform.page_previews import open_page
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.documents.contract.errors import NotRedactable, NotShielded
from services.documents.contract.operations import (
    FindRedactionMatches,
    GetDocument,
    PreviewRedaction,
    RedactDocument,
)
from services.documents.contract.redaction import MAX_PAGES, Area

router = operator_pages()
Shielder = Annotated[Caller, access_to(FindRedactionMatches)]
PATH = "/saker/{case_id}/dokumenter/{document_id}/sladd"


@router.get(PATH)
async def show_redaction(
    request: Request, caller: Shielder, case_id: str, document_id: str
) -> Response:
    """Show the document's pages, with the form for what to remove from them."""
    return await _show(request, caller, case_id, document_id, found=None)


async def _show(
    request: Request, caller: Caller, case_id: str, document_id: str, **values: Any
) -> Response:
    document = await caller.call(GetDocument(document_id=document_id))
    if document.case_id != case_id:
        raise PageNotFound
    if document.shielding is None:
        raise NotShielded
    pages = document.pages or (await open_page(caller, document_id, 1, "page")).pages or 0
    if document.media_type != "application/pdf" or not 0 < pages <= MAX_PAGES:
        raise NotRedactable
    return await page(
        request,
        caller,
        "operator/redaction.html",
        document=document,
        pages=pages,
        access_request=access_request_of(request),
        **values,
    )


@router.post(PATH)
@on_refusal(show_redaction, phrases="phrases", areas="areas")
async def redact(request: Request, caller: Shielder, case_id: str, document_id: str) -> Response:
    """Show the matches, download a draft, or add the copy once its matches have been shown."""
    form = await read_form(request)
    values = {"document_id": document_id, **_removals(form)}
    if form.text("preview"):
        draft = await caller.call(validate(PreviewRedaction, values))
        return await serve_once(request, draft, "utkast.pdf")
    if form.text("search") or (values["phrases"] and values["phrases"] != form.all("reviewed")):
        found = await caller.call(validate(FindRedactionMatches, values))
        shown = {"found": found, "phrases": values["phrases"], "typed": form.typed()}
        return await _show(request, caller, case_id, document_id, **shown)
    await submit(request, caller, RedactDocument, title=form.text("title"), **values)
    return redirect(page_after_redaction(request, case_id, document_id))


def _removals(form: PostedForm) -> dict[str, Any]:
    """Read a phrase from each line, and areas written as `page` or `page,left,top,right,bottom`."""
    return {
        "phrases": [line.strip() for line in form.text("phrases").splitlines() if line.strip()],
        "areas": [
            dict(zip(Area.model_fields, each.split(","), strict=False))
            for each in form.all("areas")
        ],
    }
