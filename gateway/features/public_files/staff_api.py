"""Staff API routes for uploading, attaching and removing the files of published pages."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.platform.api.bodies import from_body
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

router = resource("operator: public files", *WRITES)

router.forward("GET", "/operator/public-files/{document_id}", GetPublicFile)
router.forward("PUT", "/operator/public-files/{document_id}/picture", PutPicture)
router.forward("PUT", "/operator/public-files/{document_id}/attachment", PutAttachment)
router.forward("DELETE", "/operator/public-files/{document_id}", RemovePublicFile, 204)


@router.post("/operator/public-files", status_code=201, summary="Start an upload of a public file")
async def start_public_file(
    http: Request,
    caller: Annotated[Caller, access_to(StartPublicFile)],
    request: Annotated[StartPublicFile, from_body(StartPublicFile)],
) -> UploadLinks:
    return with_links(http, caller, await caller.call(request))
