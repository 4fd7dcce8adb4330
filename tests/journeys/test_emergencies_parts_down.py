"""The on-call phone is called even when one component is stopped or killed."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import httpx
import pytest
from sqlalchemy import CursorResult, create_engine, text

from deploy.local.description import Description
from tests.journeys.breaking import RECOVERY_SECONDS, create_client, dying_once, without
from tests.journeys.cases import approved
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

pytestmark = pytest.mark.stops_processes

ON_CALL, BACKUP = "+4799900001", "+4799900002"
OVERDUE = "UPDATE incident SET escalate_at = now() - interval '20 min' WHERE reference = :reference"
STEPS = "SELECT texted_steps FROM incident WHERE reference = :reference"
CALLED_EARLIER = """
UPDATE attempt SET started_at = started_at - interval '2 min' WHERE outcome IS NOT NULL
"""


@pytest.fixture(autouse=True)
def rested_phone(testbed: Description) -> None:
    """Reset the on-call phone's limit of three calls a minute.

    The notify service's recent calls are backdated. The lifeline (the fallback process that places
    emergency calls) counts in memory, so it is restarted.
    """
    engine = create_engine(testbed.database_urls["notify"], isolation_level="AUTOCOMMIT")
    with engine.connect() as database:
        database.execute(text(CALLED_EARLIER))
    engine.dispose()
    testbed.control.kill("lifeline")
    testbed.control.wait_ready("lifeline")


def report(visitor: Visitor, marker: str) -> str:
    """Report an emergency anonymously and return its reference."""
    reported = visitor.post(
        "/emergencies",
        {
            "place": {"address": f"Eksempelveien {marker}", "gnr": 164, "bnr": 123},
            "description": f"Vann fosser ut av veien ved nummer {marker}.",
            "severity": 1,
            "water_off": "no",
            "hazards": ["undermining"],
            "reporter": {"name": "Ola Forbi", "phone": "+4790000055", "role": "other"},
        },
    )
    assert reported["duty_phone"]
    return str(reported["reference"])


def calls_about(system: Description, marker: str, phone: str = ON_CALL) -> list[dict[str, Any]]:
    """Return the calls to the phone that mention the marker."""
    messages = Phones(system.sandbox_url).messages(phone)
    return [
        message
        for message in messages
        if message["kind"] == "call" and f"nummer {marker}" in message["body"]
    ]


def press(system: Description, call: dict[str, Any]) -> None:
    """Acknowledge the call by pressing 1."""
    answer = httpx.post(
        f"{system.sandbox_url}/api/press", json={"call": call["id"], "digit": "1"}, timeout=20
    )
    assert answer.is_success, answer.text


def test_with_everything_running_the_phone_rings_once(
    testbed: Description, people: ExitStack
) -> None:
    reference = report(create_client(testbed, people), "1001")
    until(lambda: calls_about(testbed, "1001"), within=RECOVERY_SECONDS, what="the ring")
    spool = f"{testbed.data_dir}/spool/{reference}"
    until(lambda: stood_down(spool), within=RECOVERY_SECONDS, what="the lifeline standing down")
    assert len(calls_about(testbed, "1001")) == 1


def stood_down(spool: str) -> bool:
    """Return whether the lifeline process has cancelled its fallback call to the on-call phone."""
    return Path(f"{spool}.stood_down").exists()


@pytest.mark.parametrize("part", ["notify", "notify-relay", "rabbitmq", "postgres", "cases"])
def test_phone_rings_with_one_component_stopped(
    testbed: Description, people: ExitStack, part: str
) -> None:
    with without(testbed, part):
        report(create_client(testbed, people), f"2-{part}")
        until(lambda: calls_about(testbed, f"2-{part}"), within=RECOVERY_SECONDS, what="the ring")


def test_the_incident_page_works_with_the_cases_service_stopped(
    testbed: Description, people: ExitStack
) -> None:
    officer = create_client(testbed, people, "operator")
    officer.log_in(*STAFF["duty"])
    place = {"address": "Ved brua", "lat": 60.39, "lon": 5.32}
    body = {"place": place, "description": "Lekkasje ved nummer 2002.", "severity": 1}
    with without(testbed, "cases"):
        reporter = {"name": "Ola Forbi", "phone": "+4790000055"}
        sent = create_client(testbed, people).post("/emergencies", body | {"reporter": reporter})
        until(lambda: calls_about(testbed, "2002"), within=RECOVERY_SECONDS, what="the ring")
        url = f"http://127.0.0.1:{testbed.port}/hendelser/{sent['reference']}"
        page = httpx.get(url, headers=officer.headers(), timeout=20).raise_for_status().text
        assert "Vi får ikke hentet arbeid i nærheten" in page
        taken = officer.post(f"/operator/incidents/{sent['reference']}/actions/ack")
        assert taken["state"] == "acknowledged"


def test_with_the_lifeline_stopped_the_phone_rings(testbed: Description, people: ExitStack) -> None:
    with without(testbed, "lifeline"):
        report(create_client(testbed, people), "3001")
        until(lambda: calls_about(testbed, "3001"), within=RECOVERY_SECONDS, what="the ring")


@contextmanager
def first_provider_down(system: Description) -> Iterator[None]:
    """Make the primary telephony provider fail SMS and calls during the block."""
    faults = f"{system.sandbox_url}/api/faults"
    for target in ("sms", "call"):
        httpx.post(faults, json={"target": target, "mode": "500"}).raise_for_status()
    try:
        yield
    finally:
        httpx.post(faults, json={"target": "all", "mode": "none"}).raise_for_status()


def test_second_provider_calls_once_when_the_first_is_down(
    testbed: Description, people: ExitStack
) -> None:
    officer = create_client(testbed, people, "operator")
    officer.log_in(*STAFF["duty"])
    with first_provider_down(testbed):
        reference = report(create_client(testbed, people), "3501")
        [call] = until(
            lambda: calls_about(testbed, "3501"), within=RECOVERY_SECONDS, what="the ring"
        )
        assert call["carrier"] == "vonage"
        press(testbed, call)
        seen = partial(officer.get, f"/operator/incidents/{reference}")
        until(lambda: seen()["state"] == "acknowledged", what="the key press")
    assert len(calls_about(testbed, "3501")) == 1
    assert seen()["acknowledged_phone"] == ON_CALL


def test_call_carries_the_details_when_the_gateway_is_down(
    testbed: Description, people: ExitStack
) -> None:
    with without(testbed, "notify"), without(testbed, "lifeline"):
        report(create_client(testbed, people), "3101")
        testbed.control.stop("gateway")
    phones = Phones(testbed.sandbox_url)

    def said() -> list[str]:
        calls = [each["body"] for each in phones.messages(ON_CALL) if each["kind"] == "call"]
        return [words for words in calls if "3101" in words]

    try:
        [words] = until(said, within=RECOVERY_SECONDS, what="the ring")
    finally:
        testbed.control.start("gateway")
        testbed.control.wait_ready("gateway")
    assert "Kritisk. Fare: undergraving. Eksempelveien 3101" in words


def test_report_during_a_notify_outage_reaches_the_duty_centre(
    testbed: Description, people: ExitStack
) -> None:
    with without(testbed, "notify"):
        reference = report(create_client(testbed, people), "4001")
        [call] = until(
            lambda: calls_about(testbed, "4001"), within=RECOVERY_SECONDS, what="the ring"
        )
        press(testbed, call)
    officer = create_client(testbed, people, "operator")
    officer.log_in(*STAFF["duty"])

    def acknowledged() -> bool:
        answer = officer.request("GET", "/operator/incidents")
        if answer.status_code == 503:  # expected until notify has restarted
            return False
        incidents = answer.json()["items"]
        return [i["state"] for i in incidents if i["reference"] == reference] == ["acknowledged"]

    until(acknowledged, within=RECOVERY_SECONDS, what="the acknowledged incident")
    assert len(calls_about(testbed, "4001")) == 1


def test_urgent_order_during_a_notify_outage_rings_once(
    testbed: Description, people: ExitStack
) -> None:
    case_id = approved(testbed, "RORM")
    firm, officer = create_client(testbed, people), create_client(testbed, people, "operator")
    firm.log_in(*FIRM_ADMIN)
    officer.log_in(*STAFF["duty"])
    body = {"kind": "shut_off", "urgent": True, "details": {"description": "Brudd, nummer 4501."}}
    with without(testbed, "notify"):
        firm.post(f"/cases/{case_id}/orders", body)
        [call] = until(
            lambda: calls_about(testbed, "4501"), within=RECOVERY_SECONDS, what="the ring"
        )
        press(testbed, call)

    def acknowledged() -> bool:
        incidents = officer.request("GET", "/operator/incidents").json().get("items", [])
        ours = [each for each in incidents if "4501" in each["description"]]
        return [(x["state"], bool(x["reporter_phone"])) for x in ours] == [("acknowledged", True)]

    until(acknowledged, within=RECOVERY_SECONDS, what="the order's acknowledged incident")
    assert len(calls_about(testbed, "4501")) == 1


def test_overdue_escalation_runs_once_after_notify_restarts(
    testbed: Description, people: ExitStack
) -> None:
    reference = report(create_client(testbed, people), "5001")
    until(lambda: calls_about(testbed, "5001"), within=RECOVERY_SECONDS, what="the first ring")
    settings = json.loads(Path(testbed.environment_file).read_text())["notify"]
    engine = create_engine(settings["DATABASE_URL"], isolation_level="AUTOCOMMIT")
    with engine.connect() as database:

        def ask(statement: str) -> CursorResult[Any]:
            return database.execute(text(statement), {"reference": reference})

        with without(testbed, "notify"):
            assert ask(OVERDUE).rowcount == 1
        until(lambda: calls_about(testbed, "5001", BACKUP), what="the overdue step")
        ask(OVERDUE)
        until(lambda: ask(STEPS).scalar_one() == 3, what="the step after it, by a later sweep")
    engine.dispose()
    assert len(calls_about(testbed, "5001", BACKUP)) == 1


def test_incoming_call_is_forwarded_while_the_gateway_is_down(testbed: Description) -> None:
    folder = Path(testbed.data_dir, "lifeline", "fallback")
    file = until(lambda: next(folder.glob("fjordby-*.xml"), None), what="the file that dials")
    assert file is not None
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as site, without(testbed, "gateway"):
        threading.Thread(target=site.serve_forever, daemon=True).start()
        fallback = f"http://127.0.0.1:{site.server_address[1]}/{file.name}"
        ringing = {"from": "+4790000078", "fallback": fallback}
        own = httpx.post(f"{testbed.sandbox_url}/api/ring", json=ringing).json()["id"]
        calls = partial(Phones(testbed.sandbox_url).messages, ON_CALL)
        until(lambda: any(call.get("parent") == own for call in calls()), what="the call")
        httpx.post(f"{testbed.sandbox_url}/api/hangup", json={"call": own}).raise_for_status()
        site.shutdown()


@pytest.mark.parametrize("point", ["between-claim-and-send", "between-answer-and-status"])
def test_phone_rings_even_if_notify_crashes_while_sending(
    testbed: Description, people: ExitStack, tmp_path: Path, point: str
) -> None:
    with dying_once(testbed, "notify", point, tmp_path / "die"):
        report(create_client(testbed, people), f"5-{point}")
        until(lambda: calls_about(testbed, f"5-{point}"), within=RECOVERY_SECONDS, what="the ring")
