"""Staff API routes for routing and acceptance rules."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.case_rules import (
    AddCaseRule,
    DeleteCaseRule,
    ListCaseRules,
    ListCaseRuleVersions,
    ReorderCaseRule,
    SetCaseRule,
    SwitchCaseRule,
)
from services.cases.contract.types.case_rules import CaseRules, CaseRuleVersions, CaseRuleView

router = resource("operator: routing and acceptance rules", *WRITES)
Staff = Annotated[Caller, operator()]
RULE = "/operator/case-rules/{rule_id}"


@router.get("/operator/case-rules", summary="List routing and acceptance rules, with their faults")
async def list_case_rules(caller: Staff) -> CaseRules:
    return await caller.call(ListCaseRules())


@router.post("/operator/case-rules", summary="Add a rule", status_code=201)
async def add_case_rule(
    caller: Annotated[Caller, access_to(AddCaseRule)],
    request: Annotated[AddCaseRule, from_body(AddCaseRule)],
) -> CaseRuleView:
    return await caller.call(request)


@router.put(RULE, summary="Save a new version of a rule")
async def set_case_rule(
    caller: Annotated[Caller, access_to(SetCaseRule)],
    request: Annotated[SetCaseRule, from_body(SetCaseRule, "rule_id")],
) -> CaseRuleView:
    return await caller.call(request)


@router.put(f"{RULE}/enabled", summary="Switch a rule on or off")
async def switch_case_rule(
    caller: Annotated[Caller, access_to(SwitchCaseRule)],
    request: Annotated[SwitchCaseRule, from_body(SwitchCaseRule, "rule_id")],
) -> CaseRuleView:
    return await caller.call(request)


@router.put(f"{RULE}/position", summary="Change the order in which rules are tried")
async def reorder_case_rule(
    caller: Annotated[Caller, access_to(ReorderCaseRule)],
    request: Annotated[ReorderCaseRule, from_body(ReorderCaseRule, "rule_id")],
) -> CaseRules:
    return await caller.call(request)


@router.get(f"{RULE}/versions", summary="List all versions of a rule")
async def list_case_rule_versions(caller: Staff, rule_id: PathId) -> CaseRuleVersions:
    return await caller.call(ListCaseRuleVersions(rule_id=rule_id))


@router.delete(RULE, summary="Delete a rule; its versions remain readable")
async def delete_case_rule(
    caller: Annotated[Caller, access_to(DeleteCaseRule)], rule_id: PathId
) -> CaseRules:
    return await caller.call(DeleteCaseRule(rule_id=rule_id))
