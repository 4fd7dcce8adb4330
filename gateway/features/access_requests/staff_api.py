"""Staff API routes for access requests."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.access_requests.downloads import letter_response, zip_response
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from gateway.platform.state import gateway_of
from services.documents.contract.access_requests import (
    AccessRequestPage,
    AccessRequestView,
)
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    AnswerAccessRequest,
    DecideDisclosures,
    GetAccessRequest,
    ListAccessRequests,
    ListRequestableDocuments,
    OpenAccessAnswer,
    OpenAccessLetter,
    RegisterAccessRequest,
    UpdateAccessRequest,
)
from services.documents.contract.types import DocumentList

router = resource("operator: access requests", *WRITES)
ALL = "/operator/access-requests"
ONE = "/operator/access-requests/{request_id}"


@router.get(ALL, summary="List open or answered access requests")
async def list_access_requests(
    caller: Annotated[Caller, access_to(ListAccessRequests)],
    request: Annotated[ListAccessRequests, Query()],
) -> AccessRequestPage:
    return await caller.call(request)


@router.post(ALL, summary="Register an access request", status_code=201)
async def register_access_request(
    caller: Annotated[Caller, access_to(RegisterAccessRequest)],
    request: Annotated[RegisterAccessRequest, from_body(RegisterAccessRequest)],
) -> AccessRequestView:
    return await caller.call(request)


@router.get("/operator/requestable-documents", summary="List a case's entries by case number")
async def list_requestable_documents(
    caller: Annotated[Caller, access_to(ListRequestableDocuments)],
    request: Annotated[ListRequestableDocuments, Query()],
) -> DocumentList:
    return await caller.call(request)


@router.get(ONE, summary="Get an access request with its documents")
async def get_access_request(
    caller: Annotated[Caller, access_to(GetAccessRequest)], request_id: PathId
) -> AccessRequestView:
    return await caller.call(GetAccessRequest(request_id=request_id))


@router.put(ONE, summary="Replace an open access request's details")
async def update_access_request(
    caller: Annotated[Caller, access_to(UpdateAccessRequest)],
    request: Annotated[UpdateAccessRequest, from_body(UpdateAccessRequest, "request_id")],
) -> AccessRequestView:
    return await caller.call(request)


@router.post(f"{ONE}/documents", summary="Add documents to an access request")
async def add_requested_documents(
    caller: Annotated[Caller, access_to(AddRequestedDocuments)],
    request: Annotated[AddRequestedDocuments, from_body(AddRequestedDocuments, "request_id")],
) -> AccessRequestView:
    return await caller.call(request)


@router.post(f"{ONE}/decisions", summary="Release, redact, withhold or remove documents")
async def decide_disclosures(
    caller: Annotated[Caller, access_to(DecideDisclosures)],
    request: Annotated[DecideDisclosures, from_body(DecideDisclosures, "request_id")],
) -> AccessRequestView:
    return await caller.call(request)


@router.post(f"{ONE}/answer", summary="Answer an access request")
async def answer_access_request(
    caller: Annotated[Caller, access_to(AnswerAccessRequest)],
    request: Annotated[AnswerAccessRequest, from_body(AnswerAccessRequest, "request_id")],
) -> AccessRequestView:
    return await caller.call(request)


@router.get(
    f"{ONE}/letter.pdf",
    response_class=Response,
    summary="Download the answer letter, or its draft",
    responses={200: {"content": {"application/pdf": {}}, "description": "The letter as PDF/A"}},
)
async def read_access_letter(
    caller: Annotated[Caller, access_to(OpenAccessLetter)], request_id: PathId
) -> Response:
    return letter_response(await caller.call(OpenAccessLetter(request_id=request_id)))


@router.get(
    f"{ONE}/answer.zip",
    response_class=Response,
    summary="Download the answer letter and the released files",
    responses={200: {"content": {"application/zip": {}}, "description": "What to send"}},
)
async def read_access_answer(
    http: Request, caller: Annotated[Caller, access_to(OpenAccessAnswer)], request_id: PathId
) -> Response:
    answer = await caller.call(OpenAccessAnswer(request_id=request_id))
    return zip_response(gateway_of(http).objects, answer)
