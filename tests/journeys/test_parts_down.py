"""With one component stopped or killed, nothing is lost and responses report the outage.

Emergency calls during outages are tested in `test_emergencies_parts_down.py`.
"""

from __future__ import annotations

import time
from contextlib import ExitStack
from pathlib import Path

import pytest

from deploy.local.description import Description
from tests.journeys.breaking import RECOVERY_SECONDS, create_client, dying_once, without
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.forms import plumbing_notice
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import attach_and_submit, in_status
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.waiting import until

pytestmark = pytest.mark.stops_processes


def test_code_is_not_resent_if_notify_crashes_after_sending(
    testbed: Description, people: ExitStack, tmp_path: Path
) -> None:
    email, mobile = FIRM_ADMIN
    phones = Phones(testbed.sandbox_url)
    before = phones.ids(mobile)
    with dying_once(testbed, "notify", "between-answer-and-status", tmp_path / "die"):
        create_client(testbed, people).post("/sessions", {"email": email, "password": PASSWORD})
        until(lambda: phones.ids(mobile) - before, within=RECOVERY_SECONDS, what="the code")
    officer = create_client(testbed, people, "operator")
    officer.log_in_anew(*STAFF["duty"])  # waits for a later SMS
    assert len(phones.ids(mobile) - before) == 1


def test_stopped_service_gives_a_timely_503_and_the_rest_works(
    testbed: Description, people: ExitStack
) -> None:
    admin = create_client(testbed, people)
    admin.log_in(*FIRM_ADMIN)
    with without(testbed, "cases"):
        started = time.perf_counter()
        answer = admin.request("GET", "/cases")
        took = time.perf_counter() - started
        assert (answer.status_code, answer.json()["status"]) == (503, 503)
        assert int(answer.headers["retry-after"]) >= 1
        assert answer.json()["title"]
        assert admin.get("/me")["firms"]
    assert took < 5.0  # the RPC timeout, not a performance target
    until(
        lambda: admin.request("GET", "/cases").status_code == 200,
        within=RECOVERY_SECONDS,
        what="cases",
    )


def test_a_broker_killed_in_the_middle_of_a_case_loses_nothing(
    testbed: Description, people: ExitStack
) -> None:
    admin, caseworker = create_client(testbed, people), create_client(testbed, people, "operator")
    admin.log_in(*FIRM_ADMIN)
    caseworker.log_in(*STAFF["caseworker"])
    case = admin.post("/cases", {"type": "RORM", "title": "Midt i alt"})
    case_id = str(case["case_id"])
    attach_and_submit(admin, case_id)

    testbed.control.kill("rabbitmq")
    testbed.control.wait_ready("rabbitmq")
    until(lambda: works(admin), within=RECOVERY_SECONDS, what="the way to the services")
    until(
        lambda: letters(admin, case_id) == ["receipt"], within=RECOVERY_SECONDS, what="one receipt"
    )
    received = until(lambda: in_status(admin, case_id, "received"), what="received")
    until(
        lambda: receipts(testbed, received["number"]) == 1, within=RECOVERY_SECONDS, what="one mail"
    )
    caseworker.act(case_id, "assign")


def works(visitor: Visitor) -> bool:
    """Return whether the services respond again."""
    return all(
        visitor.request("GET", path).status_code == 200 for path in ("/me", "/cases", "/news")
    )


def letters(visitor: Visitor, case_id: str) -> list[str]:
    """Return the kinds of the utility's letters on the case."""
    answer = visitor.request("GET", f"/cases/{case_id}/documents")
    items = answer.json()["items"] if answer.is_success else []
    return [item["letter"] for item in items if item["letter"]]


def receipts(system: Description, number: str) -> int:
    """Count the receipt mails about the case."""
    mails = Phones(system.sandbox_url).messages(FIRM_ADMIN[0])
    return sum(number in str(mail["body"]) for mail in mails)


def test_database_outage_rejects_a_save_and_keeps_the_draft(
    testbed: Description, people: ExitStack
) -> None:
    admin = create_client(testbed, people)
    admin.log_in(*FIRM_ADMIN)
    case = admin.post("/cases", {"type": "RORM", "title": "Databasen"})
    body = {"version": case["version"], "values": plumbing_notice()}
    path = f"/cases/{case['case_id']}/form"
    headers = {"Idempotency-Key": f"database-{case['case_id']}"}
    with without(testbed, "postgres"):
        answer = admin.request("PATCH", path, json=body, headers=headers)
        assert answer.status_code == 503
        assert int(answer.headers["retry-after"]) >= 1
    until(lambda: works(admin), within=RECOVERY_SECONDS, what="the way to the services")
    saved = admin.request_json("PATCH", path, json=body, headers=headers)
    assert saved["version"] == case["version"] + 1


def test_export_and_audit_log_report_a_documents_outage(
    testbed: Description, people: ExitStack
) -> None:
    firm = create_client(testbed, people)
    firm.log_in(*FIRM_ADMIN)
    staff = create_client(testbed, people, "operator")
    staff.log_in(*STAFF["administrator"])
    with without(testbed, "documents"):
        partly = firm.request("GET", "/me/export")
        assert "mine-data-ufullstendig.json" in partly.headers["content-disposition"]
        known = partly.json()
        assert set(known["parts"]) == {"cases", "notify"}
        [missing] = known["missing"]
        assert (missing["part"], missing["cursor"]) == ("documents", "")
        assert missing["why"]
        assert firm.request("GET", missing["again"].removeprefix("/api/v1")).status_code == 503
        trail = staff.get("/operator/audit")
        assert trail["missing"] == ["documents"]
        assert trail["items"]
        assert firm.get("/me/activity")["missing"] == ["documents"]
    until(lambda: firm.get("/me/activity")["missing"] == [], what="documents to be called again")
    whole = firm.request("GET", "/me/export")
    assert 'filename="mine-data.json"' in whole.headers["content-disposition"]
    assert (set(whole.json()["parts"]), whole.json()["missing"]) == (
        {"cases", "documents", "notify"},
        [],
    )
    assert "items" in firm.get(missing["again"].removeprefix("/api/v1"))
