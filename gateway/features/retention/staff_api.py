"""Staff API routes for retention rules and the log of disposals."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.documents.contract.operations.retention import (
    ApproveRetentionRule,
    EndRetentionRule,
    ListDisposals,
    ListRetentionRules,
    ProposeRetentionRule,
)
from services.documents.contract.retention import RetentionRules

router = resource("operator: retention", *WRITES)

router.forward("GET", "/operator/retention-rules", ListRetentionRules)
router.forward("GET", "/operator/disposals", ListDisposals)


@router.post("/operator/retention-rules", summary="Propose a retention rule for a case type")
async def propose_retention_rule(
    caller: Annotated[Caller, access_to(ProposeRetentionRule)],
    request: Annotated[ProposeRetentionRule, STRICT_JSON],
) -> RetentionRules:
    return await caller.call(request)


@router.post("/operator/retention-rules/{rule_id}/approve", summary="Approve a proposed rule")
async def approve_retention_rule(
    caller: Annotated[Caller, access_to(ApproveRetentionRule)], rule_id: str
) -> RetentionRules:
    return await caller.call(ApproveRetentionRule(rule_id=rule_id))


@router.delete("/operator/retention-rules/{rule_id}", summary="Withdraw a proposal or end a rule")
async def end_retention_rule(
    caller: Annotated[Caller, access_to(EndRetentionRule)], rule_id: str
) -> RetentionRules:
    return await caller.call(EndRetentionRule(rule_id=rule_id))
