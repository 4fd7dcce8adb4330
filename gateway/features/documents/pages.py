"""The viewer for firm documents outside any case: decision letters and qualification proofs."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import SignedIn
from gateway.ui.page import fragment, page
from gateway.ui.routes import shared_pages
from gateway.ui.viewer import PAPERS, viewed_firm_document
from services.documents.contract.folders import firm_of

router = shared_pages()


@router.get(PAPERS)
async def show_paper(request: Request, caller: SignedIn) -> Response:
    """Show a firm document in the viewer, with a link to its firm."""
    seen = await viewed_firm_document(request, caller)
    firm_id = firm_of(seen.document.case_id)
    return await page(request, caller, "shared/paper.html", seen=seen, case=None, firm_id=firm_id)


@router.get(f"{PAPERS}/vist")
async def show_another_page(request: Request, caller: SignedIn) -> Response:
    """Render another page of the open firm document as a fragment."""
    seen = await viewed_firm_document(request, caller)
    return fragment(request, caller, "shared/parts/viewer.html", seen=seen, case=None)
