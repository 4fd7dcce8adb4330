"""Opened cases are in the audit log, in its feed and in the metrics for misuse."""

from __future__ import annotations

import time
from datetime import UTC, datetime, timedelta

import pytest
from prometheus_client import REGISTRY
from sqlalchemy import select

from services.cases.contract.operations.privacy import FollowAuditLog
from services.cases.contract.operations.reading import GetCase, GetCaseForStream
from services.chassis import clock
from services.chassis.db import trail
from services.chassis.db.transaction import begin
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, STRANGER


def test_opening_a_case_is_logged_once_an_hour_for_each_reader(driver: Driver) -> None:
    case, other = driver.submitted(), driver.submitted()
    driver.request(GetCaseForStream(case_id=case.case_id), ADMINISTRATOR)
    driver.refused(GetCase(case_id=case.case_id), STRANGER)
    driver.look(case, FIRM)
    driver.look(driver.draft(), FIRM)
    for _ in range(3):
        driver.later(minutes=40)
        driver.look(case, CASEWORKER)
    readers = [by for _, by, _ in driver.recorded("case_opened")]
    assert readers == [FIRM.user_id, CASEWORKER.user_id, CASEWORKER.user_id]
    driver.look(other, CASEWORKER)
    driver.look(other, FIRM)
    driver.run_task("measure_peaks")
    assert REGISTRY.get_sample_value("audit_peak_reads", {"tag": "case_opened"}) == 2


def test_the_feed_waits_for_an_entry_that_commits_late(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(trail, "CLOCK_MARGIN", timedelta())
    monkeypatch.setattr(clock, "now", lambda: datetime.now(UTC))
    with begin(ADMINISTRATOR) as slow:
        slow.session.execute(select(1))
        time.sleep(1)  # stands in for the margin
        slow.now = clock.now()
        slow.record("slow", chain="test:slow", facts={"text": "internal"})
        with begin(ADMINISTRATOR) as quick:
            quick.record("quick", chain="test:quick", facts={})
            quick.record("foreign", chain="test:foreign", facts={}, utility="other")
        first = driver.request(FollowAuditLog(), ADMINISTRATOR)
    time.sleep(1)
    second = driver.request(FollowAuditLog(after=first.next), ADMINISTRATOR)
    found = [(x.tag, x.facts) for x in (*first.items, *second.items) if x.chain.startswith("test:")]
    assert found == [("slow", {}), ("quick", {})]
    assert driver.request(FollowAuditLog(after=second.next), ADMINISTRATOR).items == []
