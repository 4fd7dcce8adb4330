"""The API route with which a firm looks up a repair order."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.repair_orders import LookUpRepairOrder

router = resource("cases", *WRITES)
router.forward("GET", "/repair-orders/lookup", LookUpRepairOrder)
