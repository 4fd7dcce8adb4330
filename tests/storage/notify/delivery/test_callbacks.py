"""Status callbacks: reordered, repeated, early, forged, or replacing a lost response."""

from __future__ import annotations

from datetime import timedelta
from itertools import permutations

import pytest
from sqlalchemy import func, select

from services.chassis.db.transaction import begin
from services.chassis.seal import seal
from services.identity.contract.events.secrets import CodeIssued
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.delivery.lanes import claim, finish
from services.notify.delivery.model.deliveries import EarlyCallback
from services.notify.delivery.rules.outcome import Accepted, Unknown
from services.notify.delivery.sweeps import purge_stray_callbacks
from tests.storage.notify.driver import SYSTEM, Driver, code_issued

WORDS = ["queued", "sent", "delivered"]


def post_status(driver: Driver, provider_id: str, status: str, **own: str) -> None:
    """Record a status callback from the provider."""
    driver.request(RecordDeliveryStatus(provider_id=provider_id, status=status, **own))


def sent(driver: Driver, name: str = "SM1") -> None:
    """Send an SMS to which the provider assigns the id `name`."""
    driver.telephone.planned = [Accepted(name)]
    driver.consume(code_issued())
    driver.deliver()


def early(driver: Driver) -> int:
    """Return the number of stored callbacks that match no message yet."""
    with begin(SYSTEM) as work:
        return work.session.scalar(select(func.count()).select_from(EarlyCallback)) or 0


@pytest.mark.parametrize("order", list(permutations([*WORDS, "sent", "delivered"]))[::7])
def test_any_order_ends_delivered(driver: Driver, order: tuple[str, ...]) -> None:
    sent(driver)
    for word in order:
        post_status(driver, "SM1", word)
    assert driver.delivery().state == "delivered"


def test_a_failure_names_the_providers_code(driver: Driver) -> None:
    sent(driver)
    post_status(driver, "SM1", "undelivered", error="30003")
    post_status(driver, "SM1", "sent")
    failed = driver.delivery()
    assert (failed.state, failed.problem) == ("failed", "provider 30003")


def test_callback_may_arrive_before_the_response(driver: Driver) -> None:
    driver.consume(code_issued())
    [task] = claim("code")
    post_status(driver, "SM1", "delivered")
    post_status(driver, "SM1", "sent")
    assert driver.delivery().state == "sending"
    finish(task, Accepted("SM1"))
    assert driver.delivery().state == "delivered"
    assert early(driver) == 0


def test_callback_can_replace_a_lost_response(driver: Driver) -> None:
    driver.telephone.planned = [Unknown("answer lost")]
    driver.consume(code_issued())
    driver.deliver()
    assert driver.telephone.about == [driver.delivery().id]
    post_status(driver, "SM1", "sent", delivery_id=driver.delivery().id)
    post_status(driver, "SM1", "delivered")
    driver.later(minutes=1)
    driver.deliver()
    found = driver.delivery()
    assert (found.state, found.provider_id, found.sealed) == ("delivered", "SM1", None)
    assert len(driver.telephone.texts) == 1


def test_callback_does_not_overwrite_an_existing_provider_id(driver: Driver) -> None:
    sent(driver)
    named = driver.delivery().id
    driver.telephone.planned = [Unknown("answer lost")]
    driver.consume(code_issued())
    driver.deliver()
    post_status(driver, "SMforeign", "undelivered", delivery_id=named)
    assert [(each.state, each.provider_id) for each in driver.deliveries()] == [
        ("sent", "SM1"),
        ("sending", None),
    ]


@pytest.mark.parametrize("status", ["exploded", "", "DELIVERED"])
def test_unknown_status_changes_nothing(driver: Driver, status: str) -> None:
    sent(driver)
    before = driver.everything_stored()
    post_status(driver, "SM1", status)
    assert driver.everything_stored() == before


def test_unmatched_callback_is_purged_after_a_day(driver: Driver) -> None:
    post_status(driver, "SMnobody", "delivered", delivery_id="nothing")
    assert early(driver) == 1
    driver.later(hours=23)
    with begin(SYSTEM) as work:
        assert purge_stray_callbacks(work) == 0
    driver.later(hours=2)
    with begin(SYSTEM) as work:
        assert purge_stray_callbacks(work) == 1
    assert early(driver) == 0


def test_a_replayed_callback_of_one_message_leaves_others_alone(driver: Driver) -> None:
    sent(driver, "SM1")
    sent(driver, "SM2")
    for _ in range(3):
        post_status(driver, "SM1", "delivered")
    assert [row.state for row in driver.deliveries()] == ["delivered", "sent"]


def test_early_status_does_not_revive_an_expired_code(driver: Driver) -> None:
    driver.consume(
        CodeIssued(
            person_id="nora",
            purpose="enrolment",
            mobile="+4799900001",
            sealed_code=seal("111111"),
            expires_at=code_issued().expires_at - timedelta(hours=1),
            language="en",
        )
    )
    driver.deliver()
    assert driver.delivery().state == "expired"
    post_status(driver, "SM9", "sent", delivery_id=driver.delivery().id)
    assert driver.delivery().state == "expired"
