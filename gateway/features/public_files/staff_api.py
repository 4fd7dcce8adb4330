"""Staff API routes for uploading, attaching and removing the files of published pages."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.api.upload_links import UploadLinks, with_links
from gateway.platform.session import Caller, access_to
from services.documents.contract.operations import StartPublicFile
from services.notify.contract.operations.public_files import (
    GetPublicFile,
    PutAttachment,
    PutPicture,
    RemovePublicFile,
)
from services.notify.contract.types.public_files import PublicFile

router = resource("operator: public files", *WRITES)


@router.post("/operator/public-files", status_code=201, summary="Start an upload of a public file")
async def start_public_file(
    http: Request,
    caller: Annotated[Caller, access_to(StartPublicFile)],
    request: Annotated[StartPublicFile, from_body(StartPublicFile)],
) -> UploadLinks:
    return with_links(http, caller, await caller.call(request))


@router.get(
    "/operator/public-files/{document_id}",
    summary="Get a public file's texts and inspection status",
)
async def get_public_file(
    caller: Annotated[Caller, access_to(GetPublicFile)], document_id: PathId
) -> PublicFile:
    return await caller.call(GetPublicFile(document_id=document_id))


@router.put("/operator/public-files/{document_id}/picture", summary="Add a picture to a page")
async def put_picture(
    caller: Annotated[Caller, access_to(PutPicture)],
    request: Annotated[PutPicture, from_body(PutPicture, "document_id")],
) -> PublicFile:
    return await caller.call(request)


@router.put(
    "/operator/public-files/{document_id}/attachment", summary="Add an attachment to a page"
)
async def put_attachment(
    caller: Annotated[Caller, access_to(PutAttachment)],
    request: Annotated[PutAttachment, from_body(PutAttachment, "document_id")],
) -> PublicFile:
    return await caller.call(request)


@router.delete(
    "/operator/public-files/{document_id}", status_code=204, summary="Remove a file from its page"
)
async def remove_public_file(
    caller: Annotated[Caller, access_to(RemovePublicFile)], document_id: PathId
) -> Response:
    await caller.call(RemovePublicFile(document_id=document_id))
    return Response(status_code=204)
