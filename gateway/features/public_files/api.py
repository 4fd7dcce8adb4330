"""API routes for downloading the pictures and attachments of published pages."""

from __future__ import annotations

from dataclasses import replace

from fastapi import Request, Response

from gateway.platform.api.bodies import PathId
from gateway.platform.api.downloads import download, page_preview_response
from gateway.platform.api.router import resource
from gateway.platform.page_previews import open_page
from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from services.documents.contract.operations import OpenContent
from services.documents.contract.pages import PageSize

router = resource("public files", 409)


@router.get(
    "/public-files/{document_id}",
    response_class=Response,
    summary="Download an attachment of a published page",
    responses={
        200: {"content": {"*/*": {}}, "description": "The whole file, with its own media type"},
        206: {"content": {"*/*": {}}, "description": "The requested byte range"},
    },
)
async def read_public_file(http: Request, caller: Public, document_id: PathId) -> Response:
    return await download(
        gateway_of(http).objects,
        await _within_scope(caller).call(OpenContent(document_id=document_id)),
        wanted=http.headers.get("range"),
        unchanged_since=http.headers.get("if-range"),
    )


@router.get(
    "/public-files/{document_id}/picture",
    response_class=Response,
    summary="Get a picture of a published page",
    responses={200: {"content": {"image/webp": {}}, "description": "The picture"}},
)
async def read_public_picture(
    http: Request, caller: Public, document_id: PathId, size: PageSize = "page"
) -> Response:
    """Return the picture re-encoded, without the camera's metadata."""
    opened = await open_page(_within_scope(caller), document_id, 1, size)
    return await page_preview_response(gateway_of(http).objects, opened.key, size, is_kept=True)


def _within_scope(caller: Caller) -> Caller:
    """These routes need no scope, so a key that may not read documents gets only public ones."""
    scopes = caller.session.scopes if caller.session else None
    return caller if scopes is None or "documents:read" in scopes else replace(caller, session=None)
