"""Staff API routes for the document journal, shielding and follow-up of internal documents."""

from __future__ import annotations

from http import HTTPStatus
from operator import attrgetter
from typing import Annotated

from fastapi import Query, Response
from fastapi.responses import StreamingResponse

from gateway.features.documents.journal_export import stream_journal_csv
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.paging import read_whole
from gateway.platform.session import Caller, access_to
from gateway.platform.shieldings import is_pending, wait_for_shielding
from services.documents.contract.operations import (
    FindRedactionMatches,
    LiftShielding,
    ListJournal,
    ListLegalBases,
    RedactDocument,
    SettleFollowUp,
    ShieldDocument,
)
from services.documents.contract.operations.journal import CorrectEntry
from services.documents.contract.types import DocumentView

router = resource("operator: journal", *WRITES)

router.forward("GET", "/operator/journal", ListJournal)
router.forward("GET", "/operator/legal-bases", ListLegalBases)
router.forward("POST", "/operator/documents/{document_id}/correct", CorrectEntry)
router.forward("POST", "/operator/documents/{document_id}/lift", LiftShielding)
router.forward("POST", "/operator/documents/{document_id}/follow-up", SettleFollowUp)
router.forward("POST", "/operator/documents/{document_id}/redact", RedactDocument)
router.forward("POST", "/operator/documents/{document_id}/redact/matches", FindRedactionMatches)


@router.post(
    "/operator/documents/{document_id}/shield",
    summary="Shield a document on a legal basis, or replace its shielding",
    responses={202: {"model": DocumentView, "description": "Stored, but not yet in force"}},
)
async def shield_document(
    caller: Annotated[Caller, access_to(ShieldDocument)],
    request: Annotated[ShieldDocument, from_body(ShieldDocument, "document_id")],
    response: Response,
) -> DocumentView:
    document = await wait_for_shielding(caller, await caller.call(request))
    if is_pending(document):
        response.status_code = HTTPStatus.ACCEPTED
    return document


@router.get(
    "/operator/journal.csv",
    summary="Export journal entries as CSV",
    response_class=StreamingResponse,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_journal(
    caller: Annotated[Caller, access_to(ListJournal)], request: Annotated[ListJournal, Query()]
) -> StreamingResponse:
    pages = await read_whole(caller, request, attrgetter("document.document_id"))
    return StreamingResponse(
        stream_journal_csv(caller, pages),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": 'attachment; filename="journal.csv"'},
    )
