"""Operator portal pages for the hand-over to the archive: failures and settings."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.documents.contract.archive import ARCHIVE_ROLES, MANUAL_CAUSES
from services.documents.contract.operations import GetDocument
from services.documents.contract.operations.archive import (
    ConfirmHandover,
    GetArchiveSettings,
    GetCaseArchive,
    ListHandovers,
    ResendHandover,
    ResendHandovers,
    SetArchiveSettings,
)

router = operator_pages()
Reader = Annotated[Caller, access_to(ListHandovers)]
Archivist = Annotated[Caller, access_to(ResendHandovers)]


@router.get("/arkiv")
async def show_editor_page(request: Request, caller: Reader, cursor: str = "") -> Response:
    """Show the counts, and the hand-overs that need attention."""
    wanted = validate(ListHandovers, {"cursor": cursor})
    found, settings = await asyncio.gather(caller.call(wanted), caller.call(GetArchiveSettings()))
    return await page(
        request,
        caller,
        "operator/archive.html",
        found=found,
        archive=settings,
        may_resolve=caller.actor.has(*ARCHIVE_ROLES),
        manual_causes=MANUAL_CAUSES,
    )


@router.post("/arkiv/send")
@on_refusal(show_editor_page)
async def resend_all(request: Request, caller: Archivist) -> Response:
    """Send every listed entry again."""
    await submit(request, caller, ResendHandovers)
    return redirect("/arkiv")


@router.post("/arkiv/poster/{document_id}/send")
@on_refusal(show_editor_page)
async def resend(request: Request, caller: Archivist, document_id: str) -> Response:
    """Send one entry again."""
    await submit(request, caller, ResendHandover, document_id=document_id)
    return redirect("/arkiv")


@router.get("/arkiv/poster/{document_id}")
async def show_entry(request: Request, caller: Archivist, document_id: str) -> Response:
    """Show the form for recording that an entry was filed by hand."""
    document = await caller.call(GetDocument(document_id=document_id))
    if document.journal_number is None:
        raise PageNotFound
    case = await caller.call(GetCaseArchive(case_id=document.case_id))
    return await page(
        request,
        caller,
        "operator/archive_entry.html",
        document=document,
        handover=next((each for each in case.items if each.document_id == document_id), None),
        case_number=case.archive_number,
    )


@router.post("/arkiv/poster/{document_id}")
@on_refusal(show_entry)
async def confirm(request: Request, caller: Archivist, document_id: str) -> Response:
    """Record that the entry was filed by hand."""
    number = (await read_form(request)).text("archive_number")
    await submit(request, caller, ConfirmHandover, document_id=document_id, archive_number=number)
    return redirect("/arkiv")


@router.get("/arkiv/oppsett")
async def show_settings(request: Request, caller: Archivist) -> Response:
    """Show the form for the hand-over's settings."""
    settings = await caller.call(GetArchiveSettings())
    return await page(request, caller, "operator/archive_settings.html", archive=settings)


@router.post("/arkiv/oppsett")
@on_refusal(show_settings)
async def set_settings(request: Request, caller: Archivist) -> Response:
    """Save the settings. An empty first day stops the hand-over."""
    form = await read_form(request)
    texts = form.texts("recipient", "archive_part", "unit", "classification_system", "class_id")
    prefixes = [x.removesuffix("kommunenr") for x in form.names() if x.endswith(".kommunenr")]
    rows = [form.texts("kommunenr", *texts, prefix=prefix) for prefix in prefixes]
    own, since = [row for row in rows if any(row.values())], form.text("since") or None
    await submit(request, caller, SetArchiveSettings, since=since, municipalities=own, **texts)
    return redirect("/arkiv")
