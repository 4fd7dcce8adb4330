"""Operator portal page for correcting a case's contact person and its parties' roles."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.corrections import (
    CorrectParty,
    ListFirmPeople,
    ReplaceContact,
)
from services.cases.contract.operations.reading import GetCase

router = operator_pages()
Caseworker = Annotated[Caller, access_to(ListFirmPeople)]


@router.get("/saker/{case_id}/rett-foretak")
async def show_corrections(request: Request, caller: Caseworker, case_id: str) -> Response:
    """Show the possible contact persons and the other firms on the case."""
    case = await caller.call(GetCase(case_id=case_id))
    people = await caller.call(ListFirmPeople(case_id=case_id))
    return await page(request, caller, "operator/case_parties.html", case=case, people=people.items)


@router.post("/saker/{case_id}/rett-foretak")
@on_refusal(show_corrections)
async def correct(request: Request, caller: Caseworker, case_id: str) -> Response:
    """Correct one party's role and rights, or replace the contact person."""
    form = await read_form(request)
    if party_id := form.text("party_id"):
        fields = form.texts("role", "right")
        await submit(request, caller, CorrectParty, party_id=party_id, **fields)
    else:
        person_id = form.text("person_id")
        await submit(request, caller, ReplaceContact, case_id=case_id, person_id=person_id)
    return redirect(f"/saker/{case_id}/rett-foretak")
