"""The API route with which a firm finds the meter of a job."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.meters import LookUpMeter

router = resource("cases", *WRITES)

router.forward("POST", "/meter-lookups", LookUpMeter)
