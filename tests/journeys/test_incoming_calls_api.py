"""Incoming calls to the duty number are forwarded to the on-call staff."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import httpx

from deploy.local.description import Description
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

FIRST, SECOND = "+4799900001", "+4799900002"


def test_call_goes_to_the_second_number_if_the_first_does_not_answer(
    staff: Callable[[str], Visitor], testbed: Description
) -> None:
    caller = seeded.mobile()
    with httpx.Client(base_url=testbed.sandbox_url, timeout=20) as outside:

        def ringing(person: str) -> Any:
            calls = outside.get("/api/messages", params={"to": person, "kind": "call"}).json()
            return next((c for c in calls if c["parent"] == own and c["listening"]), None)

        own = outside.post("/api/ring", json={"from": caller}).json()["id"]
        first = until(lambda: ringing(FIRST), what="the first phone")
        outside.post("/api/hangup", json={"call": first["id"]}).raise_for_status()
        second = until(lambda: ringing(SECOND), what="the second phone")
        outside.post("/api/press", json={"call": second["id"], "digit": "1"}).raise_for_status()
        duty = staff("duty")

        def taken() -> Any:
            rows = duty.get("/operator/incidents")["items"]
            return next((r for r in rows if r["reporter_phone"] == caller), None)

        incident = until(lambda: (taken() or {}).get("acknowledged_by") and taken(), what="it")
        assert incident["acknowledged_by"] == "Birgit Bakvakt"
        assert incident["calls"] <= 1
        outside.post("/api/hangup", json={"call": second["id"]}).raise_for_status()
