"""The operator portal's form for what the privacy and accessibility pages name."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response
from pydantic import BaseModel

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.identity.contract.operations.utilities import GetLegalNotices, SetLegalNotices
from services.identity.contract.types.legal_notices import MAX_PROCESSORS, Processor

router = operator_pages()
Administrator = Annotated[Caller, access_to(SetLegalNotices)]
EMPTY_ROWS = 3


@router.get("/oppsett/personvern")
async def show_legal_notices(request: Request, caller: Administrator) -> Response:
    """Show the form, with a few empty rows for further processors."""
    notices = await caller.call(GetLegalNotices(utility=caller.utility))
    rows = [*notices.processors, *[None] * EMPTY_ROWS][:MAX_PROCESSORS]
    return await page(request, caller, "operator/legal_notices.html", legal=notices, rows=rows)


@router.post("/oppsett/personvern")
@on_refusal(show_legal_notices)
async def set_legal_notices(request: Request, caller: Administrator) -> Response:
    """Save the notices. Emptying a processor's row removes it."""
    form = await read_form(request)
    values = form.texts("accessibility_url", "controller", "officer_name", "officer_email")
    rows = {
        number: form.texts(*Processor.model_fields, prefix=f"processors.{number}.")
        for number in range(MAX_PROCESSORS)
    }
    filled = {number: row for number, row in rows.items() if any(row.values())}
    validate(_Rows, {"processors": filled})
    await submit(request, caller, SetLegalNotices, processors=list(filled.values()), **values)
    return redirect("/oppsett/personvern")


class _Rows(BaseModel):
    """Processors by their row in the form, so that an error is shown at the right row."""

    processors: dict[int, Processor]
