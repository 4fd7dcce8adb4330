"""Staff API routes for firms' requests for more time."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.firm_requests import AnswerTimeRequest, ListTimeRequests

router = resource("operator: requests", *WRITES)

router.forward("GET", "/operator/time-requests", ListTimeRequests)
router.forward("POST", "/operator/time-requests/{firm_request_id}/answer", AnswerTimeRequest)
