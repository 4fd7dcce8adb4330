"""Case pages shared by both portals: messages, files, the map and saved views."""

from __future__ import annotations

import asyncio
from typing import Annotated
from urllib.parse import parse_qs

from fastapi import Query, Request, Response

from gateway.features.cases.case_page_data import list_documents
from gateway.features.cases.dialogue import mark_messages_read
from gateway.features.cases.listing import FILTERS, Listing, ListingQuery, View
from gateway.platform.session import SignedIn
from gateway.ui.forms import read_form, submit
from gateway.ui.page import fragment, local_path, page, redirect
from gateway.ui.routes import shared_pages
from gateway.ui.viewer import viewed_document
from services.cases.contract.operations.dialogue import ListMessages
from services.cases.contract.operations.maps import GetCaseMap
from services.cases.contract.operations.overview import DropView, SaveView
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.catalogue import MOST_FILES
from services.cases.contract.types.pages import MAX_MESSAGES

router = shared_pages()
SINGLE_FILTERS = {"vis", "q", *FILTERS} - {"status"}


@router.get("/saker/{case_id}/meldinger")
async def show_messages(
    request: Request,
    caller: SignedIn,
    case_id: str,
    cursor: Annotated[str, Query(pattern=r"^[0-9]{0,9}$")] = "",
) -> Response:
    """Show the messages before the cursor. Their files are named only on the case page."""
    case = await caller.call(GetCase(case_id=case_id))
    shown = await caller.call(ListMessages(case_id=case_id, cursor=cursor, limit=MAX_MESSAGES))
    await mark_messages_read(caller, case_id, shown)
    return await page(request, caller, "shared/messages.html", case=case, dialogue=shown, by_id={})


@router.get("/saker/{case_id}/vist")
async def show_document(request: Request, caller: SignedIn, case_id: str) -> Response:
    """Render the document viewer as a fragment, so that the case page retains typed input."""
    case, seen = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)), viewed_document(request, caller, case_id)
    )
    return fragment(request, caller, "shared/parts/viewer.html", seen=seen, case=case)


@router.get("/saker/{case_id}/filer/{name}")
async def show_files(request: Request, caller: SignedIn, case_id: str, name: str) -> Response:
    """Render one field's current files after a live update, dropping those removed elsewhere."""
    chosen = request.query_params.getlist(name)[:MOST_FILES]
    listed = await list_documents(caller, case_id)
    documents = {each.document_id: each for each in listed or []}
    return fragment(
        request,
        caller,
        "shared/parts/files_changed.html",
        name=name,
        case_id=case_id,
        files=[documents.get(each, each) for each in chosen if listed is None or each in documents],
        gone=[each for each in chosen if listed is not None and each not in documents],
    )


@router.get("/saker/{case_id}/kart")
async def show_case_map(request: Request, caller: SignedIn, case_id: str) -> Response:
    """Show the case's location and nearby cases, on a map and as a list."""
    case, places, listed = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)),
        caller.call(GetCaseMap(case_id=case_id)),
        list_documents(caller, case_id),
    )
    surveys = [each for each in listed or [] if each.survey and each.survey.points]
    return await page(
        request,
        caller,
        "shared/case_map.html",
        case=case,
        features=places.features,
        surveys=surveys,
    )


@router.post("/visninger")
async def save_view(request: Request, caller: SignedIn) -> Response:
    """Save the list's current filters as a named view."""
    form = await read_form(request)
    given = parse_qs(form.text("filters"))
    single = {name: given[name][0] for name in SINGLE_FILTERS if name in given}
    query = ListingQuery.model_validate({**single, "status": given.get("status", [])})
    filters = Listing.of(query, [View("", {})]).filters
    await submit(request, caller, SaveView, name=form.text("name"), filters=filters)
    return redirect(local_path(form.text("back")))


@router.post("/visninger/{view_id}/slett")
async def drop_view(request: Request, caller: SignedIn, view_id: str) -> Response:
    """Delete a saved view."""
    await submit(request, caller, DropView, view_id=view_id)
    return redirect(local_path((await read_form(request)).text("back")))
