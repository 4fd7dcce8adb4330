"""What people report of the portal itself, as administrators see to it."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.notify.contract.operations.issues import (
    GetIssue,
    JoinIssues,
    ListIssues,
    PublishIssue,
    SettleIssue,
)
from services.notify.contract.types.issues import IssueList, IssueView

router = resource("operator: issues", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]


@router.get("/operator/issues", summary="What waits, or what is settled")
async def list_issues(caller: Administrator, request: Annotated[ListIssues, Query()]) -> IssueList:
    return await caller.call(request)


@router.get("/operator/issues/{reference}", summary="One report")
async def get_issue(caller: Administrator, reference: PathId) -> IssueView:
    return await caller.call(GetIssue(reference=reference))


@router.post("/operator/issues/{reference}/settle", summary="How it stands; answer who reported it")
async def settle_issue(
    caller: Administrator, request: Annotated[SettleIssue, from_body(SettleIssue, "reference")]
) -> IssueView:
    return await caller.call(request)


@router.post("/operator/issues/{reference}/join", summary="It says the same as another, or not")
async def join_issues(
    caller: Administrator, request: Annotated[JoinIssues, from_body(JoinIssues, "reference")]
) -> IssueView:
    return await caller.call(request)


@router.post("/operator/issues/{reference}/publish", summary="Tell everybody of it")
async def publish_issue(
    caller: Administrator, request: Annotated[PublishIssue, from_body(PublishIssue, "reference")]
) -> IssueView:
    return await caller.call(request)
