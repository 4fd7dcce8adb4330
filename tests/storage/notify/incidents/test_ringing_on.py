"""Escalation of an unacknowledged incident: what continues it and what speeds it up."""

from __future__ import annotations

from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.escalation import SetEscalationPlan
from services.notify.contract.operations.handling import DescribeIncident
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.types.escalation import EscalationStep
from services.notify.contract.types.on_call import OnCall
from services.notify.on_call.rules.escalation import MAX_EARLY_STEPS
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff
from tests.storage.notify.duty_roster import ADA, RESERVE, officer, roster
from tests.storage.notify.incidents.test_incidents import (
    DUTY,
    FIRST,
    REFERENCE,
    SECOND,
    SEED,
    escalate,
    report,
    watch,
)

__all__ = ["roster", "watch"]


def not_reached(driver: Driver) -> None:
    """Record a failed status callback for every sent delivery."""
    for sent in driver.deliveries():
        if sent.state == "sent":
            driver.request(
                RecordDeliveryStatus(provider_id=sent.provider_id or "", status="failed")
            )


def test_officer_put_on_call_after_the_report_is_paged(driver: Driver) -> None:
    driver.request(report())
    assert escalate(driver) == 0
    driver.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[FIRST])), SEED)
    driver.later(seconds=50)
    assert escalate(driver) == 0
    driver.later(seconds=11)
    escalate(driver)
    assert driver.telephone.rings == [(FIRST, REFERENCE)]


def test_phone_on_call_at_two_utilities_is_paged_separately_for_each(watch: Driver) -> None:
    theirs = SetOnCall(utility=OTHER_UTILITY, on_call=OnCall(phones=[FIRST, SECOND]))
    watch.request(theirs, SEED)
    watch.request(report())
    watch.request(report(reference="A-222222", utility=OTHER_UTILITY))
    watch.later(minutes=6)
    escalate(watch)
    reported = [reference for phone, reference in watch.telephone.rings if phone == SECOND]
    assert reported == [REFERENCE, "A-222222"]
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=SECOND))
    neighbour = staff("duty_officer", utility=OTHER_UTILITY)
    (row,) = watch.request(ListIncidents(), neighbour).items
    assert row.state == "reported"


def test_busy_signals_do_not_exhaust_the_escalation_steps(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    for _ in range(30):
        not_reached(watch)
        watch.later(minutes=1)
        escalate(watch)
    assert MAX_EARLY_STEPS < len(watch.telephone.rings) < 20


def test_failed_sms_escalates_immediately(roster: Driver) -> None:
    quiet = [EscalationStep(line="first", calls=False, minutes=30)]
    roster.request(SetEscalationPlan(severity=4, steps=quiet), officer("ada"))
    roster.request(report(severity=4))
    roster.deliver()
    assert escalate(roster) == 0
    not_reached(roster)
    escalate(roster)
    assert [to for to, _ in roster.telephone.texts] == [ADA, RESERVE]
    assert [to for to, _ in roster.telephone.rings] == [RESERVE]


def test_late_sms_failure_does_not_shorten_the_current_step(roster: Driver) -> None:
    steps = [
        EscalationStep(line="first", calls=False, minutes=10),
        EscalationStep(line="second", calls=False, minutes=30),
    ]
    roster.request(SetEscalationPlan(severity=4, steps=steps), officer("ada"))
    roster.request(report(severity=4))
    roster.deliver()
    roster.later(minutes=11)
    assert escalate(roster) == 1
    first, second = (sent for sent in roster.deliveries() if sent.message == "incident_page")
    roster.request(RecordDeliveryStatus(provider_id=first.provider_id or "", status="undelivered"))
    assert escalate(roster) == 0
    roster.later(seconds=1)
    roster.request(report(reference="A-222222", severity=4, source="other"))
    roster.request(RecordDeliveryStatus(provider_id=second.provider_id or "", status="undelivered"))
    assert escalate(roster) == 1


def test_failed_sms_alongside_a_call_does_not_escalate(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    (text,) = (sent for sent in watch.deliveries() if sent.channel == "sms")
    watch.request(RecordDeliveryStatus(provider_id=text.provider_id or "", status="undelivered"))
    assert escalate(watch) == 0


def test_raising_the_severity_escalates_immediately(watch: Driver) -> None:
    watch.request(report(severity=4))
    watch.deliver()
    watch.request(DescribeIncident(reference=REFERENCE, severity=4, streets="Storgata"), DUTY)
    assert escalate(watch) == 0
    watch.request(DescribeIncident(reference=REFERENCE, severity=1, streets="Storgata"), DUTY)
    escalate(watch)
    assert [to for to, _ in watch.telephone.rings] == [FIRST, SECOND]
