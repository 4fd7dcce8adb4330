"""API routes for comparing, restoring and deleting drafts that several users can edit."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Contractor, access_to
from services.cases.contract.operations.drafts import (
    CompareDraft,
    DeleteDraft,
    ListDraftVersions,
    RestoreDraft,
)
from services.cases.contract.operations.files import AttachFile
from services.cases.contract.types.drafts import DraftComparison, DraftVersions

router = resource("drafts", *WRITES)


@router.post(
    "/cases/{case_id}/form/comparison", summary="Compare your answers with changes saved by others"
)
async def compare_draft(
    caller: Contractor, request: Annotated[CompareDraft, from_body(CompareDraft, "case_id")]
) -> DraftComparison:
    return await caller.call(request)


@router.get("/cases/{case_id}/form/versions", summary="List a draft's versions, newest first")
async def list_draft_versions(caller: Contractor, case_id: PathId) -> DraftVersions:
    return await caller.call(ListDraftVersions(case_id=case_id))


@router.delete("/cases/{case_id}/form", status_code=204, summary="Delete a draft and its files")
async def delete_draft(
    caller: Annotated[Caller, access_to(DeleteDraft)], case_id: PathId
) -> Response:
    await caller.call(DeleteDraft(case_id=case_id))
    return Response(status_code=204)


@router.post("/cases/{case_id}/form/restore", summary="Restore an earlier version of a draft")
async def restore_draft(
    caller: Contractor, request: Annotated[RestoreDraft, from_body(RestoreDraft, "case_id")]
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.post("/cases/{case_id}/form/files", status_code=204, summary="Attach a file to a draft")
async def attach_file(
    caller: Annotated[Caller, access_to(AttachFile)],
    request: Annotated[AttachFile, from_body(AttachFile, "case_id")],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)
