"""Staff API routes for editing the manual and reviewing unanswered searches."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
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
)

router = resource("operator: manual", *WRITES)
Editor = Annotated[Caller, operator("editor")]

router.forward("GET", "/operator/manual/{slug}", ListManualVersions)
router.forward("DELETE", "/operator/manual/{slug}", DropManualChapter, 204)
router.forward("GET", "/operator/manual-questions", ListManualQuestions)
router.forward("POST", "/operator/manual-questions/settle", SettleManualQuestion, 204)


@router.get("/operator/manual", summary="List the utility's own manual chapters")
async def list_own_manual(caller: Editor) -> ManualChapters:
    return await caller.call(ListManualChapters(utility=caller.utility))


@router.put("/operator/manual/{slug}", summary="Save and publish a manual chapter")
async def write_manual_chapter(
    caller: Annotated[Caller, access_to(WriteManualChapter)],
    request: Annotated[
        WriteManualChapter, from_body(WriteManualChapter, "slug", fill={"shipped": lambda _: ""})
    ],
) -> ManualChapter:
    replaced = fingerprint(request.slug)
    return await caller.call(request.model_copy(update={"shipped": replaced}))
