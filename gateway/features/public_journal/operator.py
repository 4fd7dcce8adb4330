"""The operator portal's form that switches the public journal on and off."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.chassis import clock
from services.documents.contract.operations.journal import (
    GetPublicJournalSettings,
    SetPublicJournal,
)

router = operator_pages()
Archivist = Annotated[Caller, access_to(GetPublicJournalSettings)]


@router.get("/journal/offentlig")
async def show_settings(request: Request, caller: Archivist) -> Response:
    """Show whether the journal is published, from which day and with what delay."""
    settings, catalogue = await asyncio.gather(
        caller.call(GetPublicJournalSettings()),
        caller.call(ListCaseTypes(utility=caller.utility, ex_officio=True, not_offered=True)),
    )
    # A chosen type that is no longer offered must stay chosen when the form is saved.
    types = {code: code for code in (*settings.omitted_types, *settings.types_without_address)}
    types |= {each.code: each.title[caller.language] for each in catalogue.items}
    today = clock.today().isoformat()
    return await page(
        request,
        caller,
        "operator/public_journal_settings.html",
        published=settings,
        today=today,
        types=types,
    )


@router.post("/journal/offentlig")
@on_refusal(show_settings)
async def set_public_journal(request: Request, caller: Archivist) -> Response:
    """Publish the journal from a day, or stop publishing it."""
    form = await read_form(request)
    since = None if form.text("go") == "off" else form.text("since")
    await submit(
        request,
        caller,
        SetPublicJournal,
        since=since,
        delay_days=form.text("delay_days"),
        omitted_types=form.all("omitted_types"),
        types_without_address=form.all("types_without_address"),
    )
    return redirect("/journal/offentlig")
