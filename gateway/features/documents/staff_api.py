"""Staff API routes for the document journal, shielding and follow-up of internal documents."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from fastapi.responses import StreamingResponse

from gateway.features.documents.journal_export import stream_journal_csv
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to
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

router = resource("operator: journal", *WRITES)

router.forward("GET", "/operator/journal", ListJournal)
router.forward("GET", "/operator/legal-bases", ListLegalBases)
router.forward("POST", "/operator/documents/{document_id}/shield", ShieldDocument)
router.forward("POST", "/operator/documents/{document_id}/correct", CorrectEntry)
router.forward("POST", "/operator/documents/{document_id}/lift", LiftShielding)
router.forward("POST", "/operator/documents/{document_id}/follow-up", SettleFollowUp)
router.forward("POST", "/operator/documents/{document_id}/redact", RedactDocument)
router.forward("POST", "/operator/documents/{document_id}/redact/matches", FindRedactionMatches)


@router.get(
    "/operator/journal.csv",
    summary="Export journal entries as CSV",
    response_class=StreamingResponse,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_journal(
    caller: Annotated[Caller, access_to(ListJournal)], request: Annotated[ListJournal, Query()]
) -> StreamingResponse:
    first = await caller.call(request)  # fail before streaming; later errors abort the download
    return StreamingResponse(
        stream_journal_csv(caller, request, first),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": 'attachment; filename="journal.csv"'},
    )
