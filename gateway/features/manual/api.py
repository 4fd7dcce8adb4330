"""API routes for the current portal's user manual, in the caller's language."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.manual.library import Library, manual_of
from gateway.features.manual.printing import Printer
from gateway.platform.api.bodies import PathId
from gateway.platform.api.downloads import SANDBOX, THUMBNAIL_CACHE_SECONDS, disposition
from gateway.platform.api.router import resource
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from gateway.ui.manual.chapter import Chapter, Section
from gateway.ui.manual.shipped import shipped_picture
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages import Message
from services.notify.contract.types.public_files import PublicFile

router = resource("manual")


class ManualRow(Message):
    """A manual chapter, or the section of it that matches a search."""

    slug: str
    title: str
    heading: str
    """The matching section's heading; empty for the whole chapter."""
    address: str
    """The path of the chapter or section on this portal."""


class ManualRows(Message):
    """Manual chapters in reading order, or search results with the best match first."""

    items: list[ManualRow]
    next: str | None = None


class ManualText(Message):
    """A chapter with its text."""

    slug: str
    title: str
    text: str
    """Markdown without HTML; `#` is a heading below the title."""
    written_at: datetime | None
    """When the utility's editor wrote the chapter; null for the built-in text."""
    files: list[PublicFile]


@router.get("/manual", summary="List or search the manual's chapters")
async def list_manual(
    http: Request, caller: Public, q: Annotated[str, Query(max_length=200)] = ""
) -> ManualRows:
    manual = await manual_of(http, caller)
    if q.strip():
        hits = await gateway_of(http).part(Library).ask(caller, manual, q)
        return ManualRows(items=[_row(hit.chapter, hit.place) for hit in hits])
    return ManualRows(items=[_row(chapter) for chapter in manual.listed])


@router.get(
    "/manual.pdf",
    response_class=Response,
    summary="Download the manual as a PDF, limited to a staff member's roles",
    responses={200: {"content": {"application/pdf": {}}, "description": "The current manual"}},
)
async def print_manual(http: Request, caller: Public) -> Response:
    gateway = gateway_of(http)
    manual = await manual_of(http, caller)
    sender = (await gateway.part(SiteContextCache).get(caller.utility)).utility.name
    home = gateway.portals.url_of(caller.portal, caller.utility)
    pdf = await gateway.part(Printer).print(caller, manual, sender, home)
    name = texts().text(f"help.printed.{caller.portal}", caller.language)
    headers = {
        "Content-Disposition": disposition(f"{name}.pdf"),
        "Cache-Control": "private, no-store",
        "Content-Security-Policy": SANDBOX,
    }
    return Response(pdf, media_type="application/pdf", headers=headers)


@router.get(
    "/manual-pictures/{name}",
    response_class=Response,
    summary="Get a screenshot used in the manual",
    responses={200: {"content": {"image/webp": {}}, "description": "The screenshot"}},
)
async def read_manual_picture(caller: Public, name: PathId) -> Response:
    del caller
    file = shipped_picture(name)
    if file is None:
        raise PageNotFound
    headers = {"Cache-Control": f"public, max-age={THUMBNAIL_CACHE_SECONDS}"}
    return Response(file.read_bytes(), media_type="image/webp", headers=headers)


@router.get("/manual/{slug}", summary="Get a manual chapter")
async def get_manual_chapter(http: Request, caller: Public, slug: PathId) -> ManualText:
    chapter = (await manual_of(http, caller, slug)).chapters.get(slug)
    if chapter is None:
        raise PageNotFound
    return ManualText(
        slug=chapter.slug,
        title=chapter.title,
        text=chapter.text,
        written_at=chapter.written_at,
        files=list(chapter.files),
    )


def _row(chapter: Chapter, place: Section | None = None) -> ManualRow:
    anchor = place.anchor if place else ""
    return ManualRow(
        slug=chapter.slug,
        title=chapter.title,
        heading=place.title if place and anchor else "",
        address=f"/hjelp/{chapter.slug}" + (f"#{anchor}" if anchor else ""),
    )
