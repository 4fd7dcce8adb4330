"""Staff API routes for handling problem reports about the portal."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.notify.contract.operations.issues import (
    GetIssue,
    JoinIssues,
    ListIssues,
    PublishIssue,
    SettleIssue,
)
from services.notify.contract.types.issues import IssueList, IssueView

router = resource("operator: issues", *WRITES)


@router.get("/operator/issues", summary="List open or resolved problem reports")
async def list_issues(
    caller: Annotated[Caller, access_to(ListIssues)], request: Annotated[ListIssues, Query()]
) -> IssueList:
    return await caller.call(request)


@router.get("/operator/issues/{reference}", summary="Get a problem report")
async def get_issue(caller: Annotated[Caller, access_to(GetIssue)], reference: PathId) -> IssueView:
    return await caller.call(GetIssue(reference=reference))


@router.post(
    "/operator/issues/{reference}/settle",
    summary="Set a problem report's status and reply to the reporter",
)
async def settle_issue(
    caller: Annotated[Caller, access_to(SettleIssue)],
    request: Annotated[SettleIssue, from_body(SettleIssue, "reference")],
) -> IssueView:
    return await caller.call(request)


@router.post(
    "/operator/issues/{reference}/join",
    summary="Merge a problem report into another, or unmerge it",
)
async def join_issues(
    caller: Annotated[Caller, access_to(JoinIssues)],
    request: Annotated[JoinIssues, from_body(JoinIssues, "reference")],
) -> IssueView:
    return await caller.call(request)


@router.post(
    "/operator/issues/{reference}/publish", summary="Publish a problem report as a known issue"
)
async def publish_issue(
    caller: Annotated[Caller, access_to(PublishIssue)],
    request: Annotated[PublishIssue, from_body(PublishIssue, "reference")],
) -> IssueView:
    return await caller.call(request)
