"""API routes that find the meter of a job, and add to an accepted case's meter work."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.meters import LookUpMeter, ReportMeterWork

router = resource("cases", *WRITES)

router.forward("POST", "/meter-lookups", LookUpMeter)
router.forward("POST", "/cases/{case_id}/meter-work", ReportMeterWork)
