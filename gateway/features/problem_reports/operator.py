"""Operator portal pages where administrators handle problem reports ("Feilmeldinger")."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.documents.contract.operations import ListDocuments
from services.notify.contract.operations.issues import (
    GetIssue,
    JoinIssues,
    ListIssues,
    PublishIssue,
    SettleIssue,
)
from services.notify.contract.types.issues import WhichIssues

router = operator_pages()
Administrator = Annotated[Caller, access_to(ListIssues)]
MAX_MERGE_CANDIDATES = 100


@router.get("/feilmeldinger")
async def show_issues(
    request: Request,
    caller: Administrator,
    vis: WhichIssues = "open",
    cursor: Annotated[str, Query(max_length=20)] = "",
) -> Response:
    found = await caller.call(ListIssues(which=vis, cursor=cursor))
    return await page(
        request, caller, "operator/issues.html", vis=vis, issues=found.items, next=found.next
    )


@router.get("/feilmeldinger/{reference}")
async def show_issue(request: Request, caller: Administrator, reference: str) -> Response:
    """Show a problem report, with its pictures if the documents service is available."""
    issue, others, pictures = await asyncio.gather(
        caller.call(GetIssue(reference=reference)),
        caller.call(ListIssues(limit=MAX_MERGE_CANDIDATES)),
        or_none(caller.call(ListDocuments(case_id=reference))),
    )
    return await page(
        request,
        caller,
        "operator/issue.html",
        issue=issue,
        others=[each for each in others.items if each.reference != reference],
        pictures=[each for each in pictures.items if each.state == "accepted"] if pictures else [],
    )


@router.post("/feilmeldinger/{reference}")
@on_refusal(show_issue)
async def settle_issue(request: Request, caller: Administrator, reference: str) -> Response:
    """Set a problem report's status and reply to the reporter."""
    fields = (await read_form(request)).texts("state", "answer")
    await submit(request, caller, SettleIssue, reference=reference, **fields)
    return redirect(f"/feilmeldinger/{reference}")


@router.post("/feilmeldinger/{reference}/samme")
@on_refusal(show_issue)
async def join_issue(request: Request, caller: Administrator, reference: str) -> Response:
    """Merge a problem report into another, or unmerge it."""
    into = (await read_form(request)).text("into")
    shown = await submit(request, caller, JoinIssues, reference=reference, into=into)
    return redirect(f"/feilmeldinger/{shown.reference}")


@router.post("/feilmeldinger/{reference}/publiser")
@on_refusal(show_issue)
async def publish_issue(request: Request, caller: Administrator, reference: str) -> Response:
    """Publish a problem report as a known issue on the status page."""
    form = await read_form(request)
    words = {name: form.translations(name) for name in ("title", "workaround")}
    await submit(request, caller, PublishIssue, reference=reference, **words)
    return redirect(f"/feilmeldinger/{reference}")
