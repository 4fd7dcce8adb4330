"""One part is stopped or killed: the phone of whoever is on call rings all the same."""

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
from tests.journeys.breaking import RECOVERY_SECONDS, come, dying_once, without
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

pytestmark = [pytest.mark.system, pytest.mark.timeout(400)]
ON_CALL, BACKUP = "+4799900001", "+4799900002"
OVERDUE = "UPDATE incident SET escalate_at = now() - interval '20 min' WHERE reference = :reference"
STEPS = "SELECT texted_steps FROM incident WHERE reference = :reference"
CALLED_EARLIER = """
UPDATE attempt SET started_at = started_at - interval '2 min' WHERE outcome IS NOT NULL
"""


@pytest.fixture(autouse=True)
def rested_phone(bed: Description) -> None:
    """The phone on call rings three times a minute at most: notify takes the last calls for older
    ones, and the lifeline, which counts for itself, forgets them when it dies.
    """
    engine = create_engine(bed.database_urls["notify"], isolation_level="AUTOCOMMIT")
    with engine.connect() as database:
        database.execute(text(CALLED_EARLIER))
    engine.dispose()
    bed.control.kill("lifeline")
    bed.control.wait_ready("lifeline", within=90)


def report(visitor: Visitor, marker: str) -> str:
    """An emergency, told without logging in; its reference."""
    told = visitor.post(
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
    assert told["duty_phone"]
    return str(told["reference"])


def rings(system: Description, marker: str, phone: str = ON_CALL) -> list[dict[str, Any]]:
    """Calls to the person on call that speak of that place."""
    messages = Phones(system.sandbox_url).messages(phone)
    return [
        message
        for message in messages
        if message["kind"] == "call" and f"nummer {marker}" in message["body"]
    ]


def press(system: Description, call: dict[str, Any]) -> None:
    """The person on call presses 1."""
    answer = httpx.post(
        f"{system.sandbox_url}/api/press", json={"call": call["id"], "digit": "1"}, timeout=20
    )
    assert answer.is_success, answer.text


def test_with_everything_running_the_phone_rings_once(bed: Description, people: ExitStack) -> None:
    reference = report(come(bed, people), "1001")
    until(lambda: rings(bed, "1001"), within=RECOVERY_SECONDS, what="the ring")
    spool = f"{bed.data_dir}/spool/{reference}"
    until(lambda: stood_down(spool), within=RECOVERY_SECONDS, what="the lifeline standing down")
    assert len(rings(bed, "1001")) == 1


def stood_down(spool: str) -> bool:
    """The lifeline has noted that it need not ring."""
    return Path(f"{spool}.stood_down").exists()


@pytest.mark.parametrize("part", ["notify", "notify-relay", "rabbitmq", "postgres", "cases"])
def test_with_a_part_stopped_the_phone_rings(
    bed: Description, people: ExitStack, part: str
) -> None:
    with without(bed, part):
        report(come(bed, people), f"2-{part}")
        until(lambda: rings(bed, f"2-{part}"), within=RECOVERY_SECONDS, what="the ring")


def test_with_the_lifeline_stopped_the_phone_rings(bed: Description, people: ExitStack) -> None:
    with without(bed, "lifeline"):
        report(come(bed, people), "3001")
        until(lambda: rings(bed, "3001"), within=RECOVERY_SECONDS, what="the ring")


@contextmanager
def first_provider_down(system: Description) -> Iterator[None]:
    """The usual telephone provider takes neither texts nor calls."""
    faults = f"{system.sandbox_url}/api/faults"
    for target in ("sms", "call"):
        httpx.post(faults, json={"target": target, "mode": "500"}).raise_for_status()
    try:
        yield
    finally:
        httpx.post(faults, json={"target": "all", "mode": "none"}).raise_for_status()


def test_with_the_first_telephone_provider_down_the_second_rings_once_and_is_answered(
    bed: Description, people: ExitStack
) -> None:
    officer = come(bed, people, "operator")
    officer.log_in(*STAFF["duty"])
    with first_provider_down(bed):
        reference = report(come(bed, people), "3501")
        [call] = until(lambda: rings(bed, "3501"), within=RECOVERY_SECONDS, what="the ring")
        assert call["carrier"] == "vonage"
        press(bed, call)
        seen = partial(officer.get, f"/operator/incidents/{reference}")
        until(lambda: seen()["state"] == "acknowledged", what="the key press")
    assert len(rings(bed, "3501")) == 1
    assert seen()["acknowledged_phone"] == ON_CALL


def test_with_the_gateway_gone_after_the_report_the_call_itself_says_what_it_is(
    bed: Description, people: ExitStack
) -> None:
    with without(bed, "notify"), without(bed, "lifeline"):
        report(come(bed, people), "3101")
        bed.control.stop("gateway")
    phones = Phones(bed.sandbox_url)

    def said() -> list[str]:
        calls = [each["body"] for each in phones.messages(ON_CALL) if each["kind"] == "call"]
        return [words for words in calls if "3101" in words]

    try:
        [words] = until(said, within=RECOVERY_SECONDS, what="the ring")
    finally:
        bed.control.start("gateway")
        bed.control.wait_ready("gateway", within=90)
    assert "Kritisk. Fare: undergraving. Eksempelveien 3101" in words


def test_what_was_reported_while_notify_was_down_stands_in_the_duty_centre_afterwards(
    bed: Description, people: ExitStack
) -> None:
    with without(bed, "notify"):
        reference = report(come(bed, people), "4001")
        [call] = until(lambda: rings(bed, "4001"), within=RECOVERY_SECONDS, what="the ring")
        press(bed, call)
    officer = come(bed, people, "operator")
    officer.log_in(*STAFF["duty"])

    def acknowledged() -> bool:
        answer = officer.ask("GET", "/operator/incidents")
        if answer.status_code == 503:  # honest while notify is not back yet
            return False
        incidents = answer.json()["items"]
        return [i["state"] for i in incidents if i["reference"] == reference] == ["acknowledged"]

    until(acknowledged, within=RECOVERY_SECONDS, what="the acknowledged incident")
    assert len(rings(bed, "4001")) == 1


def test_an_overdue_step_is_taken_once_when_notify_is_back(
    bed: Description, people: ExitStack
) -> None:
    reference = report(come(bed, people), "5001")
    until(lambda: rings(bed, "5001"), within=RECOVERY_SECONDS, what="the first ring")
    settings = json.loads(Path(bed.environment_file).read_text())["notify"]
    engine = create_engine(settings["DATABASE_URL"], isolation_level="AUTOCOMMIT")
    with engine.connect() as database:

        def ask(statement: str) -> CursorResult[Any]:
            return database.execute(text(statement), {"reference": reference})

        with without(bed, "notify"):
            assert ask(OVERDUE).rowcount == 1
        until(lambda: rings(bed, "5001", BACKUP), within=10, what="the overdue step")
        ask(OVERDUE)
        until(lambda: ask(STEPS).scalar_one() == 3, what="the step after it, by a later sweep")
    engine.dispose()
    assert len(rings(bed, "5001", BACKUP)) == 1


def test_a_caller_is_dialled_on_with_the_gateway_closed(bed: Description) -> None:
    folder = Path(bed.data_dir, "lifeline", "fallback")
    file = until(lambda: next(folder.glob("fjordby-*.xml"), None), what="the file that dials")
    assert file is not None
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as site, without(bed, "gateway"):
        threading.Thread(target=site.serve_forever, daemon=True).start()
        fallback = f"http://127.0.0.1:{site.server_address[1]}/{file.name}"
        ringing = {"from": "+4790000078", "fallback": fallback}
        own = httpx.post(f"{bed.sandbox_url}/api/ring", json=ringing).json()["id"]
        calls = partial(Phones(bed.sandbox_url).messages, ON_CALL)
        until(lambda: any(call.get("parent") == own for call in calls()), what="the call")
        httpx.post(f"{bed.sandbox_url}/api/hangup", json={"call": own}).raise_for_status()
        site.shutdown()


@pytest.mark.parametrize("point", ["between-claim-and-send", "between-answer-and-status"])
def test_an_emergency_rings_although_notify_dies_while_sending(
    bed: Description, people: ExitStack, tmp_path: Path, point: str
) -> None:
    with dying_once(bed, "notify", point, tmp_path / "die"):
        report(come(bed, people), f"5-{point}")
        until(lambda: rings(bed, f"5-{point}"), within=RECOVERY_SECONDS, what="the ring")
