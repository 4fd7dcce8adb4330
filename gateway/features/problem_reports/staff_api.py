"""Staff API routes for handling problem reports about the portal."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.notify.contract.operations.issues import (
    GetIssue,
    JoinIssues,
    ListIssues,
    PublishIssue,
    SettleIssue,
)

router = resource("operator: issues", *WRITES)

router.forward("GET", "/operator/issues", ListIssues)
router.forward("GET", "/operator/issues/{reference}", GetIssue)
router.forward("POST", "/operator/issues/{reference}/settle", SettleIssue)
router.forward("POST", "/operator/issues/{reference}/join", JoinIssues)
router.forward("POST", "/operator/issues/{reference}/publish", PublishIssue)
