"""The manual's contents, search and chapter pages."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.manual.library import Library, manual_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.ui.forms import read_form
from gateway.ui.page import page, redirect
from gateway.ui.prose import pieces_of
from gateway.ui.routes import shared_pages

router = shared_pages()


@router.get("/hjelp")
async def show_manual(
    request: Request,
    caller: Public,
    q: Annotated[str, Query(max_length=200)] = "",
    takk: bool = False,
) -> Response:
    """List the chapters, those for the user's roles first, or show search results."""
    manuals, requested = gateway_of(request).part(Library), q.strip()
    manual = await manual_of(request, caller)
    return await page(
        request,
        caller,
        "shared/manual.html",
        asked=requested,
        hits=await manuals.ask(caller, manual, requested) if requested and not takk else [],
        noted=takk,
        contents=manual.parts_for(caller.actor.roles),
    )


@router.post("/hjelp/ubesvart")
async def note_unanswered(request: Request, caller: Public) -> Response:
    """Record that none of the search results answered the user's question."""
    requested = (await read_form(request)).text("q")
    if requested:
        await gateway_of(request).part(Library).note_unanswered(caller, requested)
    return redirect("/hjelp?takk=1")


@router.get("/hjelp/{slug}")
async def show_chapter(request: Request, caller: Public, slug: str) -> Response:
    chapter = (await manual_of(request, caller, slug)).chapters.get(slug)
    if chapter is None:
        raise PageNotFound
    return await page(
        request, caller, "shared/chapter.html", chapter=chapter, pieces=pieces_of(chapter.text)
    )
