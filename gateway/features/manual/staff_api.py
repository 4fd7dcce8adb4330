"""Staff API routes for editing the manual and reviewing unanswered searches."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.manual.shipped import fingerprint
from services.notify.contract.operations.manual import (
    DropManualChapter,
    ListManualChapters,
    ListManualQuestions,
    ListManualVersions,
    SettleManualQuestion,
    WriteManualChapter,
)
from services.notify.contract.types.manual import (
    ManualChapter,
    ManualChapters,
    ManualQuestions,
    ManualVersions,
)

router = resource("operator: manual", *WRITES)
Editor = Annotated[Caller, operator("editor")]


@router.get("/operator/manual", summary="List the utility's own manual chapters")
async def list_own_manual(caller: Editor) -> ManualChapters:
    return await caller.call(ListManualChapters(utility=caller.utility))


@router.get("/operator/manual/{slug}", summary="List a chapter's versions, newest first")
async def list_manual_versions(
    caller: Annotated[Caller, access_to(ListManualVersions)], slug: PathId
) -> ManualVersions:
    return await caller.call(ListManualVersions(slug=slug))


@router.put("/operator/manual/{slug}", summary="Save and publish a manual chapter")
async def write_manual_chapter(
    caller: Annotated[Caller, access_to(WriteManualChapter)],
    request: Annotated[
        WriteManualChapter, from_body(WriteManualChapter, "slug", fill={"shipped": lambda _: ""})
    ],
) -> ManualChapter:
    replaced = fingerprint(request.slug)
    return await caller.call(request.model_copy(update={"shipped": replaced}))


@router.delete(
    "/operator/manual/{slug}",
    status_code=204,
    summary="Delete a chapter, restoring any built-in text",
)
async def drop_manual_chapter(
    caller: Annotated[Caller, access_to(DropManualChapter)], slug: PathId
) -> Response:
    await caller.call(DropManualChapter(slug=slug))
    return Response(status_code=204)


@router.get("/operator/manual-questions", summary="List unanswered manual searches")
async def list_manual_questions(
    caller: Annotated[Caller, access_to(ListManualQuestions)],
) -> ManualQuestions:
    return await caller.call(ListManualQuestions())


@router.post(
    "/operator/manual-questions/settle",
    status_code=204,
    summary="Dismiss an unanswered manual search",
)
async def settle_manual_question(
    caller: Annotated[Caller, access_to(SettleManualQuestion)],
    request: Annotated[SettleManualQuestion, from_body(SettleManualQuestion)],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)
