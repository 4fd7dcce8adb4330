"""After a firm repairs an emergency leak, it gets a draft notice and the log records it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tests.journeys.conftest import NewClient
from tests.journeys.test_emergency_api import report
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until


def test_a_firm_that_repaired_a_leak_finds_its_notice(
    new_client: NewClient, staff: Callable[[str], Visitor], firm_admin: Visitor
) -> None:
    where, duty = f"Vaktveien {seeded.word(6)}", staff("duty")
    reference = new_client(address="127.0.49.1").post("/emergencies", report(where))["reference"]
    address = f"/operator/incidents/{reference}"
    until(lambda: known(duty, reference), what="the report at the duty centre")
    duty.post(f"{address}/actions/ack")
    for step in ("arrive", "shut_off", "turn_on"):
        duty.post(f"{address}/actions/step", {"step": step})
    facts = {"severity": 1, "orgnr": firm_admin.get("/firm")["orgnr"], "streets": where}
    duty.request_json("PUT", f"{address}/facts", json=facts)
    duty.post(f"{address}/actions/resolve", {"cause": "service_pipe", "note": "Ny klammer"})

    draft = until(lambda: draft_at(firm_admin, where), what="the firm's draft")
    assert firm_admin.get(f"/cases/{draft['case_id']}")["origin"]["incident"] == reference
    until(lambda: "application" in kinds(duty, address), what="the firm asked, in the log")
    lines = duty.request("GET", f"{address}/log.csv").text.splitlines()
    assert any("Vannet stengt" in line and where in line for line in lines)


def known(duty: Visitor, reference: str) -> bool:
    """Return whether the incident is in the duty centre's list."""
    return any(each["reference"] == reference for each in duty.get("/operator/incidents")["items"])


def draft_at(firm: Visitor, where: str) -> Any:
    """Return the firm's draft for the address, if any."""
    drafts = firm.get("/cases", params={"status": "draft"})["items"]
    return next((each for each in drafts if where in each["place"]), None)


def kinds(duty: Visitor, address: str) -> list[str]:
    """Return the kinds of the incident log's entries."""
    return [entry["kind"] for entry in duty.get(f"{address}/log")["items"]]
