"""Staff API routes for freeze windows (nedetid) and exemptions from them."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.exemptions import GrantExemption, RevokeExemption
from services.cases.contract.operations.freezes import ChangeFreeze, ListFreezes, PlanFreeze

router = resource("operator: freeze windows", *WRITES)

router.forward("GET", "/operator/freeze-windows", ListFreezes)
router.forward("POST", "/operator/freeze-windows", PlanFreeze, 201)
router.forward("PATCH", "/operator/freeze-windows/{freeze_id}", ChangeFreeze)
router.forward("POST", "/operator/freeze-windows/{freeze_id}/exemptions", GrantExemption, 201)
router.forward("DELETE", "/operator/exemptions/{exemption_id}", RevokeExemption, 204)
