"""Staff API routes for the announcement of two-factor login and for remembered devices."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.identity.contract.operations.utilities import (
    GetRememberPolicy,
    SetRememberPolicy,
    SetTwoFactorPolicy,
)

router = resource("operator: two factors", *WRITES)

router.forward("PUT", "/operator/two-factor", SetTwoFactorPolicy)
router.forward("GET", "/operator/remembered-devices", GetRememberPolicy)
router.forward("PUT", "/operator/remembered-devices", SetRememberPolicy)
