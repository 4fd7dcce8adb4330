"""Staff API routes for the periods after which unused accounts are deactivated and erased."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.identity.contract.operations.utilities import GetInactivityTimes, SetInactivityTimes

router = resource("operator: unused accounts", *WRITES)

router.forward("GET", "/operator/inactivity", GetInactivityTimes)
router.forward("PUT", "/operator/inactivity", SetInactivityTimes)
