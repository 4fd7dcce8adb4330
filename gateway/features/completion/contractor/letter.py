"""The page of a closed case's completion letter, to which the closing message links."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.cases.case_page_data import list_documents
from gateway.features.cases.contractor.case_highlights import completion_letter
from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.completion import OrderCompletionLetter
from services.cases.contract.operations.reading import GetCase

router = contractor_pages()


@router.get("/saker/{case_id}/ferdigbrev")
async def show_letter(request: Request, caller: Contractor, case_id: str) -> Response:
    """Offer the letter for download, say that it is being made, or offer to order it."""
    case = await caller.call(GetCase(case_id=case_id))
    letter = completion_letter(case, await list_documents(caller, case_id) or [])
    return await page(
        request, caller, "contractor/completion_letter.html", case=case, letter=letter
    )


@router.post("/saker/{case_id}/ferdigbrev")
@on_refusal(show_letter)
async def order_letter(request: Request, caller: Contractor, case_id: str) -> Response:
    """Order the letter for a case that an earlier release closed."""
    await submit(request, caller, OrderCompletionLetter, case_id=case_id)
    return redirect(f"/saker/{case_id}/ferdigbrev")
