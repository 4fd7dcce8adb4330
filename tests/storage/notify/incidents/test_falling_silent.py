"""Acknowledging an incident cancels the other calls that are still ringing for it."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.deliveries import ListDeliveries, RecordDeliveryStatus
from services.notify.contract.operations.joining import JoinIncidents
from services.notify.contract.operations.taking import AcknowledgeByText, AcknowledgeIncident
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.outcome import Unknown
from tests.storage.notify.driver import Driver, staff
from tests.storage.notify.incidents.test_incidents import (
    DUTY,
    FIRST,
    REFERENCE,
    SECOND,
    escalate,
    report,
    watch,
)
from tests.storage.notify.incidents.test_taking import texted

__all__ = ["watch"]
OTHER = "A-222222"


def join(driver: Driver) -> None:
    """Join the incident to an already acknowledged report of the same leak."""
    driver.request(report(reference=OTHER, source="other"))
    driver.request(AcknowledgeIncident(reference=OTHER), DUTY)
    driver.request(JoinIncidents(reference=REFERENCE, into=OTHER), DUTY)


def call_to(driver: Driver, phone: str) -> Delivery:
    """Return the latest call delivery to the phone."""
    calls = [each for each in driver.deliveries() if each.channel == "call"]
    return [each for each in calls if each.recipient == phone][-1]


def post_status(driver: Driver, phone: str, status: str) -> None:
    """Record a status callback for the latest call to the phone."""
    name = call_to(driver, phone).provider_id or ""
    driver.request(RecordDeliveryStatus(provider_id=name, status=status))


def call_both(driver: Driver) -> None:
    """Page two officers: the first has answered and the second's phone is ringing."""
    driver.request(report())
    driver.deliver()
    post_status(driver, FIRST, "in-progress")
    driver.later(minutes=5, seconds=1)
    escalate(driver)
    post_status(driver, SECOND, "ringing")


@pytest.mark.parametrize(
    "taken",
    [
        lambda driver: driver.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST)),
        lambda driver: driver.request(texted()),
        lambda driver: driver.request(AcknowledgeIncident(reference=REFERENCE), DUTY),
        lambda driver: driver.request(
            ResolveIncident(reference=REFERENCE, cause="false_report", note="Øvelse"), DUTY
        ),
        join,
    ],
    ids=["key", "text", "portal", "closed", "joined"],
)
def test_ringing_call_is_cancelled_and_answered_call_continues(
    watch: Driver, taken: Callable[[Driver], object]
) -> None:
    call_both(watch)
    taken(watch)
    watch.deliver()
    rang = call_to(watch, SECOND)
    assert watch.telephone.ended == [rang.provider_id]
    post_status(watch, SECOND, "canceled")
    assert rang.id not in {
        each.delivery_id
        for each in watch.request(ListDeliveries(failed=True), staff("administrator")).items
    }, "nothing failed"


def test_call_that_also_announces_an_open_incident_keeps_ringing(watch: Driver) -> None:
    for number in range(2):
        watch.request(report(reference=f"A-{number:06}", source=str(number)))
    watch.deliver()
    for each in watch.deliveries():
        reported = RecordDeliveryStatus(provider_id=each.provider_id or "", status="delivered")
        watch.request(reported)
    watch.later(minutes=5, seconds=1)
    escalate(watch)
    post_status(watch, SECOND, "ringing")
    call, rung = call_to(watch, SECOND).provider_id, len(watch.telephone.rings)
    watch.request(AcknowledgeIncident(reference="A-000000"), DUTY)
    watch.deliver()
    assert call not in watch.telephone.ended
    assert len(watch.telephone.rings) == rung, "and nobody is rung anew"
    watch.request(AcknowledgeIncident(reference="A-000001"), DUTY)
    watch.deliver()
    assert call in watch.telephone.ended


def test_call_being_placed_is_cancelled_once_it_rings(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    watch.telephone.ending = Unknown("answer lost")
    watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    watch.deliver()
    watch.telephone.ending = None
    watch.later(minutes=1)
    watch.deliver()
    assert len(watch.telephone.ended) == 1, "not asked again and again"
    post_status(watch, FIRST, "ringing")
    watch.deliver()
    assert len(watch.telephone.ended) == 2


def test_acknowledging_by_sms_cancels_the_senders_own_call(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    post_status(watch, FIRST, "ringing")
    watch.request(AcknowledgeByText(phone=FIRST, at=call_to(watch, FIRST).created_at))
    watch.deliver()
    assert watch.telephone.ended == [call_to(watch, FIRST).provider_id]
