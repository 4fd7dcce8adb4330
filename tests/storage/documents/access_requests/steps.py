"""Steps that an archivist takes with an access request."""

from __future__ import annotations

import io
from typing import Any
from zipfile import ZipFile

import pypdfium2

from gateway.features.access_requests.downloads import zip_entries
from gateway.features.documents.case_archive import stream_zip
from services.chassis.messages import InvalidRequest
from services.chassis.objects import ObjectStore
from services.documents.contract.access_requests import AccessRequestView
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    AnswerAccessRequest,
    DecideDisclosures,
    GetAccessRequest,
    OpenAccessAnswer,
    RegisterAccessRequest,
)
from tests.storage.documents.entries import ARCHIVIST, BASIS
from tests.storage.documents.stories import run_operation

RELEASED = {"disclosure": "released"}
CONFIRMED = {**RELEASED, "confirmed": True}
REDACTED = {"disclosure": "redacted", "basis": BASIS}
WITHHELD = {"disclosure": "withheld", "basis": "ORGANINTERNT"}


def register(*document_ids: str, **details: Any) -> str:
    """Register a request for the documents and return its id."""
    request = RegisterAccessRequest(**{"subject": "Alt i saken", **details})
    request_id = run_operation(request, ARCHIVIST).request_id
    if document_ids:
        run_operation(
            AddRequestedDocuments(request_id=request_id, document_ids=document_ids), ARCHIVIST
        )
    return request_id


def get(request_id: str) -> AccessRequestView:
    return run_operation(GetAccessRequest(request_id=request_id), ARCHIVIST)


def obstacles(request_id: str) -> list[str | None]:
    return [each.obstacle for each in get(request_id).documents]


def decide(request_id: str, decisions: dict[str, Any], **more: Any) -> AccessRequestView:
    return run_operation(
        DecideDisclosures(request_id=request_id, decisions=decisions, **more), ARCHIVIST
    )


def answer(request_id: str, **more: Any) -> AccessRequestView:
    return run_operation(AnswerAccessRequest(request_id=request_id, **more), ARCHIVIST)


def download(store: ObjectStore, request_id: str) -> ZipFile:
    """Return the answer's ZIP as the gateway builds it."""
    opened = run_operation(OpenAccessAnswer(request_id=request_id), ARCHIVIST)
    return ZipFile(io.BytesIO(b"".join(stream_zip(zip_entries(store, opened)))))


def text_of(pdf: bytes) -> str:
    pages = [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(pdf)]
    return " ".join(" ".join(pages).split())


def codes(refusal: InvalidRequest) -> list[str]:
    return [each.code for each in refusal.errors]
