"""Staff API routes for reviewing firms' qualifications."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.identity.contract.operations.qualifications import (
    ListQualifications,
    RefuseQualification,
    VerifyQualification,
)

router = resource("operator: firms", *WRITES)

router.forward(
    "GET",
    "/operator/qualifications",
    ListQualifications,
    name="list_firms_qualifications",
    portal="operator",
)
router.forward("POST", "/operator/qualifications/{qualification_id}/verify", VerifyQualification)
router.forward("POST", "/operator/qualifications/{qualification_id}/refuse", RefuseQualification)
