"""Staff API routes for routing and acceptance rules."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.case_rules import (
    AddCaseRule,
    DeleteCaseRule,
    ListCaseRules,
    ListCaseRuleVersions,
    ReorderCaseRule,
    SetCaseRule,
    SwitchCaseRule,
)

router = resource("operator: routing and acceptance rules", *WRITES)
RULE = "/operator/case-rules/{rule_id}"

router.forward("GET", "/operator/case-rules", ListCaseRules)
router.forward("POST", "/operator/case-rules", AddCaseRule, 201)
router.forward("PUT", RULE, SetCaseRule)
router.forward("PUT", f"{RULE}/enabled", SwitchCaseRule)
router.forward("PUT", f"{RULE}/position", ReorderCaseRule)
router.forward("GET", f"{RULE}/versions", ListCaseRuleVersions)
router.forward("DELETE", RULE, DeleteCaseRule)
