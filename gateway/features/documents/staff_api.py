"""Staff API routes for the document journal, shielding and follow-up of internal documents."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from fastapi.responses import StreamingResponse

from gateway.features.documents.journal_export import stream_journal_csv
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to, operator
from services.documents.contract.journals import JournalPage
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
from services.documents.contract.redaction import RedactionMatches
from services.documents.contract.types import DocumentView, LegalBases

router = resource("operator: journal", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/journal", summary="List journal entries across all cases")
async def list_journal(
    caller: Annotated[Caller, access_to(ListJournal)], request: Annotated[ListJournal, Query()]
) -> JournalPage:
    return await caller.call(request)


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


@router.get("/operator/legal-bases", summary="List the legal bases for shielding a document")
async def list_legal_bases(caller: Staff) -> LegalBases:
    return await caller.call(ListLegalBases())


@router.post("/operator/documents/{document_id}/shield", summary="Shield a document")
async def shield_document(
    caller: Annotated[Caller, access_to(ShieldDocument)],
    request: Annotated[ShieldDocument, from_body(ShieldDocument, "document_id")],
) -> DocumentView:
    return await caller.call(request)


@router.post("/operator/documents/{document_id}/correct", summary="Correct a journal entry")
async def correct_entry(
    caller: Annotated[Caller, access_to(CorrectEntry)],
    request: Annotated[CorrectEntry, from_body(CorrectEntry, "document_id")],
) -> DocumentView:
    return await caller.call(request)


@router.post("/operator/documents/{document_id}/lift", summary="Lift a document's shielding")
async def lift_shielding(
    caller: Annotated[Caller, access_to(LiftShielding)],
    request: Annotated[LiftShielding, from_body(LiftShielding, "document_id")],
) -> DocumentView:
    return await caller.call(request)


@router.post(
    "/operator/documents/{document_id}/follow-up",
    summary="Mark an internal document as followed up",
)
async def settle_follow_up(
    caller: Annotated[Caller, access_to(SettleFollowUp)],
    request: Annotated[SettleFollowUp, from_body(SettleFollowUp, "document_id")],
) -> DocumentView:
    return await caller.call(request)


@router.post("/operator/documents/{document_id}/redact", summary="Add a redacted copy of a PDF")
async def redact_document(
    caller: Annotated[Caller, access_to(RedactDocument)],
    request: Annotated[RedactDocument, from_body(RedactDocument, "document_id")],
) -> DocumentView:
    return await caller.call(request)


@router.post(
    "/operator/documents/{document_id}/redact/matches",
    summary="List what a redaction would remove, and the pages without text",
)
async def find_redaction_matches(
    caller: Annotated[Caller, access_to(FindRedactionMatches)],
    request: Annotated[FindRedactionMatches, from_body(FindRedactionMatches, "document_id")],
) -> RedactionMatches:
    return await caller.call(request)
