"""Image and text previews of document pages, rendered on first use."""

from __future__ import annotations

from anyio import to_thread
from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.chassis.objects import NoSuchObject
from services.documents.contract.operations import DrawPage, OpenPage
from services.documents.contract.pages import OpenedPage, PageSize


async def open_page(caller: Caller, document_id: str, page: int, size: PageSize) -> OpenedPage:
    """Return a page's stored preview, rendering it if needed. `key` is empty if there is none."""
    opened = await caller.call(OpenPage(document_id=document_id, page=page, size=size))
    if not opened.is_new:
        return opened
    return await caller.call(DrawPage(document_id=document_id, page=page, size=size))


async def read_page_text(request: Request, opened: OpenedPage) -> str:
    """Return the extracted text of a page opened as text; empty if it has none."""
    if not opened.key:
        return ""
    objects = gateway_of(request).objects
    try:
        content = await to_thread.run_sync(lambda: b"".join(objects.get(opened.key)))
    except NoSuchObject:
        return ""
    return content.decode("utf-8", "replace").strip()
