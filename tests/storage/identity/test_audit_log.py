"""The audit log shows tampering, and feeds collectors and alarms."""

from __future__ import annotations

from datetime import timedelta

import pytest
from prometheus_client import REGISTRY
from sqlalchemy import text

from services.chassis.db import audit, own_data
from services.chassis.db.misuse import measure_peaks
from services.chassis.db.reads import record_case_read
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.identity.driver import BERGEN, SYSTEM, Driver

pytestmark = pytest.mark.usefixtures("database")
SIRI = Actor(audience="operator", user_id="siri", utility=BERGEN)


def record(tag: str, by: Actor = SIRI, minutes_ago: int = 0) -> None:
    with begin(by) as work:
        work.now -= timedelta(minutes=minutes_ago)
        work.record(tag, chain="case:1", facts={})


@pytest.mark.parametrize(
    ("tampering", "found"),
    [
        ("UPDATE audit SET tag = 'forged' WHERE position = 2", "entry 2 was changed"),
        ("DELETE FROM audit WHERE position = 2", "entries 2 to 2 are missing"),
        ("DELETE FROM audit WHERE position = 3", "the chain ends at 2, its head says 3"),
    ],
)
def test_audit_log_tampering_is_detected(tampering: str, found: str) -> None:
    for _ in range(3):
        record("noted")
    with begin(SYSTEM) as work:
        assert audit.breaks(work.session, "case:1") == []
        work.session.execute(text(tampering))
        assert audit.breaks(work.session, "case:1") == [found]


def test_failed_logins_are_counted_for_ten_minutes() -> None:
    record("login_refused", minutes_ago=11)
    record("login_refused", minutes_ago=9)
    with begin(SYSTEM) as work:
        measure_peaks(work)
    assert REGISTRY.get_sample_value("audit_failed_logins") == 1


def test_the_first_read_of_a_case_is_logged_once(driver: Driver) -> None:
    record("case_assigned")
    for case_id in ("1", "1", "2"):
        with begin(SIRI) as work:
            record_case_read(work, case_id)
    assert len(driver.recorded("case_opened")) == 2


def test_exported_activity_omits_what_the_person_did_in_the_other_portal() -> None:
    record("as_staff")
    record("as_contractor", SIRI.model_copy(update={"audience": "contractor"}))
    with begin(SIRI) as work:
        assert [row.tag for row in work.session.execute(own_data.activity(SIRI))] == ["as_staff"]
