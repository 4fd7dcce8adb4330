"""The weekly paging drill, and the status reported to external monitoring."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.logbook import CountIncidents
from services.notify.contract.operations.taking import AcknowledgeByText, AcknowledgeIncident
from services.notify.contract.operations.watching import CheckWatch
from services.notify.contract.types.incidents import IncidentRow
from services.notify.incidents import sweeps
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.rules.weekly_test import WeeklyTest
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver
from tests.storage.notify.duty_roster import ADA, BIRK, deliver, last_texts, officer, roster, rotate
from tests.storage.notify.incidents.test_incidents import REFERENCE, escalate, report
from tests.storage.notify.locks import locked
from tests.storage.notify.test_modules import switch_off

__all__ = ["roster"]


@pytest.fixture
def weekly(roster: Driver, monkeypatch: pytest.MonkeyPatch) -> Driver:
    """Test fixture: the service with the drill due in the current hour and Birk as leader."""
    now = clock.now().astimezone(OSLO)
    rotate(roster, "leader", "birk", begins=now - timedelta(days=1))
    last_texts(roster)
    tests = {UTILITY: WeeklyTest(now.isoweekday(), now.hour)}
    monkeypatch.setattr(sweeps, "weekly_tests", lambda: tests)
    return roster


def sweep(driver: Driver) -> int:
    """Run the drill task, send its deliveries and return its count."""
    with begin(SYSTEM) as work:
        count = sweeps.send_test_alarm(work)
    deliver(driver)
    return count


def only(driver: Driver) -> IncidentRow:
    """Return the drill incident, which must be the only one."""
    (found,) = driver.request(ListIncidents(), officer("ada")).items
    return found


def test_drill_calls_the_on_call_officer_once_and_is_marked_as_a_test(weekly: Driver) -> None:
    assert [sweep(weekly), sweep(weekly)] == [1, 0]
    reference = only(weekly).reference
    assert reference.startswith("T-")
    assert only(weekly).place == "Ukentlig prøve av vaktvarslingen"
    assert weekly.telephone.rings == [(ADA, reference)]
    ((phone, words),) = weekly.telephone.texts
    assert (phone, words[:6]) == (ADA, "PRØVE:")
    assert weekly.emitted("incident_reported") == [{"reference": reference, "severity": 4}]


def test_acknowledging_closes_the_drill_and_it_is_not_counted(weekly: Driver) -> None:
    sweep(weekly)
    answer = weekly.request(AcknowledgeByText(phone=ADA, at=clock.now()))
    assert (answer.outcome, answer.said) == ("taken", "Varslingen virker.")
    assert "report_taken" not in [each.message for each in weekly.deliveries()]
    with locked(Incident):
        assert sweep(weekly) == 0
    sweep(weekly)
    ended = only(weekly)
    assert (ended.state, ended.acknowledged_by, ended.note) == (
        "resolved",
        "Ada",
        "Varslingen virker.",
    )
    weekly.later(minutes=11)
    assert escalate(weekly) == 0
    assert weekly.request(CountIncidents(), officer("ada")).items == []
    [(_, closed)] = weekly.audit_log("incident_resolved")
    assert (closed["reference"], closed["by"]) == (ended.reference, "Ada")


def test_leader_is_notified_once_of_an_unacknowledged_drill(weekly: Driver) -> None:
    sweep(weekly)
    weekly.later(minutes=9)
    assert escalate(weekly) == 0
    weekly.later(minutes=2)
    assert [escalate(weekly), escalate(weekly)] == [1, 0]
    assert [phone for phone, _ in weekly.telephone.rings] == [ADA, BIRK]
    assert "Ingen på vakt tok" in weekly.telephone.texts[-1][1]
    weekly.later(hours=5)
    assert escalate(weekly) == 0


def test_drill_waits_while_a_real_incident_is_unacknowledged(weekly: Driver) -> None:
    weekly.request(report())
    weekly.deliver()
    assert sweep(weekly) == 0
    weekly.request(AcknowledgeIncident(reference=REFERENCE, phone=ADA))
    weekly.request(report(reference="A-222222", utility=OTHER_UTILITY))
    assert sweep(weekly) == 1, "the neighbour's does not hold it up"
    assert weekly.audit_log("incident_resolved") == [], "a real one is closed by a person"


def test_monitoring_reports_paging_that_is_a_minute_late(roster: Driver) -> None:
    assert roster.request(CheckWatch()).late == []
    roster.request(report())
    assert roster.request(CheckWatch()).late == []
    roster.later(seconds=61)
    assert roster.request(CheckWatch()).late == ["emergency messages", "incidents"]
    deliver(roster)
    assert roster.request(CheckWatch()).late == []
    roster.later(minutes=5)
    assert roster.request(CheckWatch()).late == ["incidents"], "the next phone should have rung"


def test_incident_acknowledged_before_paging_is_not_late(roster: Driver) -> None:
    roster.request(report())
    roster.request(AcknowledgeIncident(reference=REFERENCE), officer("ada"))
    roster.deliver()
    roster.later(seconds=61)

    assert roster.request(CheckWatch()).late == []


@pytest.mark.parametrize(("minutes", "started"), [(58, 1), (61, 0)])
def test_drill_starts_at_most_an_hour_late(weekly: Driver, minutes: int, started: int) -> None:
    weekly.later(minutes=minutes - clock.now().minute)
    assert sweep(weekly) == started


def test_no_drill_starts_while_the_duty_centre_is_off(weekly: Driver) -> None:
    switch_off(weekly, "duty_centre")
    assert sweep(weekly) == 0
