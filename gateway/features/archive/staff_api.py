"""Staff API routes for the hand-over of journal entries to the archive."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.documents.contract.archive import (
    ArchiveHandover,
    ArchiveSettingsView,
    CaseArchive,
    HandoverPage,
    Requeued,
)
from services.documents.contract.operations.archive import (
    ConfirmHandover,
    GetArchiveSettings,
    GetCaseArchive,
    ListHandovers,
    ResendHandover,
    ResendHandovers,
    SetArchiveSettings,
)

router = resource("operator: archive", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/archive/settings", summary="Get the settings of the archive hand-over")
async def get_archive_settings(
    caller: Annotated[Caller, access_to(GetArchiveSettings)],
) -> ArchiveSettingsView:
    return await caller.call(GetArchiveSettings())


@router.put("/operator/archive/settings", summary="Replace the settings of the archive hand-over")
async def set_archive_settings(
    caller: Annotated[Caller, access_to(SetArchiveSettings)],
    request: Annotated[SetArchiveSettings, from_body(SetArchiveSettings)],
) -> ArchiveSettingsView:
    return await caller.call(request)


@router.get("/operator/archive/entries", summary="List refused and unanswered hand-overs")
async def list_archive_entries(
    caller: Annotated[Caller, access_to(ListHandovers)], request: Annotated[ListHandovers, Query()]
) -> HandoverPage:
    return await caller.call(request)


@router.post("/operator/archive/resend", summary="Send all refused and unanswered entries again")
async def resend_archive_entries(caller: Annotated[Caller, access_to(ResendHandovers)]) -> Requeued:
    return await caller.call(ResendHandovers())


@router.post("/operator/archive/entries/{document_id}/resend", summary="Send an entry again")
async def resend_archive_entry(
    caller: Annotated[Caller, access_to(ResendHandover)], document_id: PathId
) -> ArchiveHandover:
    return await caller.call(ResendHandover(document_id=document_id))


@router.post(
    "/operator/archive/entries/{document_id}/confirm",
    summary="Record that an entry was filed by hand",
)
async def confirm_archive_entry(
    caller: Annotated[Caller, access_to(ConfirmHandover)],
    request: Annotated[ConfirmHandover, from_body(ConfirmHandover, "document_id")],
) -> ArchiveHandover:
    return await caller.call(request)


@router.get("/operator/cases/{case_id}/archive", summary="Get a case's numbers in the archive")
async def get_case_archive(caller: Staff, case_id: PathId) -> CaseArchive:
    return await caller.call(GetCaseArchive(case_id=case_id))
