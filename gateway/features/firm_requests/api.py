"""API routes for a firm's requests. A case's `requests` field lists its own."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    ListFirmRequests,
    RequestMoreTime,
    RequestTakeover,
    WithdrawFirmRequest,
)

router = resource("requests", *WRITES)

router.forward("GET", "/firm-requests", ListFirmRequests)
router.forward("POST", "/cases/{case_id}/time-requests", RequestMoreTime, 201)
router.forward("POST", "/takeover-requests", RequestTakeover, 201)
router.forward("POST", "/takeover-requests/{firm_request_id}/answer", AnswerTakeover)
router.forward("POST", "/firm-requests/{firm_request_id}/withdraw", WithdrawFirmRequest)
