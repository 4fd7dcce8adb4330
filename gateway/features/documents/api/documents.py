"""API routes for listing and downloading a case's documents."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Query, Request, Response
from starlette.responses import StreamingResponse

from gateway.features.documents.case_archive import archive
from gateway.features.documents.generated_pdf import serve_once
from gateway.platform.api.bodies import PathId
from gateway.platform.api.downloads import SANDBOX, disposition, download, page_preview_response
from gateway.platform.api.router import SESSION, resource
from gateway.platform.page_previews import open_page
from gateway.platform.session import Caller, access_to
from gateway.platform.state import gateway_of
from gateway.ui.document_names import name_of
from gateway.ui.surveys import with_survey_messages
from services.cases.contract.operations.reading import GetCase
from services.documents.contract.operations import (
    BindCaseFiles,
    GetDocument,
    ListDocuments,
    OpenCaseFiles,
    OpenContent,
    OpenPage,
)
from services.documents.contract.pages import MOST_PAGES, PageSize
from services.documents.contract.types import DocumentList, DocumentView

router = resource("documents", *SESSION, 409)
ForAppeal = Annotated[
    bool,
    Query(description="Build the appeal body's bundle: cover letter first, no internal documents"),
]
WithoutShielded = Annotated[
    bool,
    Query(
        description="Omit shielded documents and list them with their legal basis. "
        "By default staff get them, marked"
    ),
]


@router.get("/cases/{case_id}/documents", summary="List a case's documents")
async def list_documents(
    caller: Annotated[Caller, access_to(ListDocuments)], case_id: PathId
) -> DocumentList:
    found = await caller.call_with_retry(ListDocuments(case_id=case_id), "CaseUnknown")
    return DocumentList(items=[with_survey_messages(each, caller.language) for each in found.items])


@router.get(
    "/cases/{case_id}/documents.zip",
    response_class=Response,
    summary="Download a case's accepted documents as a ZIP",
    responses={
        200: {"content": {"application/zip": {}}, "description": "Files with descriptive names"}
    },
)
async def read_all_documents(
    http: Request,
    caller: Annotated[Caller, access_to(OpenCaseFiles)],
    case_id: PathId,
    *,
    for_appeal: ForAppeal = False,
    without_shielded: WithoutShielded = False,
) -> Response:
    case, files = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)),
        caller.call(
            OpenCaseFiles(case_id=case_id, for_appeal=for_appeal, without_shielded=without_shielded)
        ),
    )
    return StreamingResponse(
        archive(gateway_of(http).objects, files, caller.language),
        media_type="application/zip",
        headers={
            "Content-Disposition": disposition(f"{case.number or case.title or 'sak'}.zip"),
            "Cache-Control": "private, no-store",
            "Content-Security-Policy": SANDBOX,
        },
    )


@router.get(
    "/cases/{case_id}/documents.pdf",
    response_class=Response,
    summary="Download a case's documents as one PDF with a table of contents",
    responses={
        200: {
            "content": {"application/pdf": {}},
            "description": "The documents as the viewer shows them",
        }
    },
)
async def read_as_one_pdf(
    http: Request,
    caller: Annotated[Caller, access_to(BindCaseFiles)],
    case_id: PathId,
    *,
    for_appeal: ForAppeal = False,
    without_shielded: WithoutShielded = False,
) -> Response:
    case, listed = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)), caller.call(ListDocuments(case_id=case_id))
    )
    names = {each.document_id: name_of(each, caller.language) for each in listed.items}
    bound = await caller.call(
        BindCaseFiles(
            case_id=case_id, names=names, for_appeal=for_appeal, without_shielded=without_shielded
        )
    )
    return await serve_once(http, bound, f"{case.number or case.title or 'sak'}.pdf")


@router.get("/documents/{document_id}", summary="Get a document's metadata and status")
async def get_document(
    caller: Annotated[Caller, access_to(GetDocument)], document_id: PathId
) -> DocumentView:
    document = await caller.call(GetDocument(document_id=document_id))
    return with_survey_messages(document, caller.language)


@router.get(
    "/documents/{document_id}/content",
    response_class=Response,
    summary="Download an accepted document",
    responses={
        200: {"content": {"*/*": {}}, "description": "The whole file, with its own media type"},
        206: {"content": {"*/*": {}}, "description": "The requested byte range"},
    },
)
async def read_document(
    http: Request,
    caller: Annotated[Caller, access_to(OpenContent, "contractor", "operator")],
    document_id: PathId,
) -> Response:
    opened = await caller.call(OpenContent(document_id=document_id))
    return await download(
        gateway_of(http).objects,
        opened,
        wanted=http.headers.get("range"),
        unchanged_since=http.headers.get("if-range"),
    )


@router.get(
    "/documents/{document_id}/page",
    response_class=Response,
    summary="Get a document page as an image or text",
    responses={
        200: {
            "content": {"image/webp": {}, "text/plain": {}},
            "description": "The content of the page",
        }
    },
)
async def read_page(
    http: Request,
    caller: Annotated[Caller, access_to(OpenPage, "contractor", "operator")],
    document_id: PathId,
    page: Annotated[int, Query(ge=1, le=MOST_PAGES)] = 1,
    size: PageSize = "page",
) -> Response:
    opened = await open_page(caller, document_id, page, size)
    return await page_preview_response(
        gateway_of(http).objects, opened.key, size, is_kept=size == "small"
    )
