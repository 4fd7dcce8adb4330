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
from services.notify.delivery.sweeps import forget_stray_callbacks
from tests.storage.notify.desk import SYSTEM, Desk, code_issued

WORDS = ["queued", "sent", "delivered"]


def says(desk: Desk, provider_id: str, status: str, **own: str) -> None:
    """Record a status callback from the provider."""
    desk.ask(RecordDeliveryStatus(provider_id=provider_id, status=status, **own))


def sent(desk: Desk, name: str = "SM1") -> None:
    """Send an SMS to which the provider assigns the id `name`."""
    desk.telephone.planned = [Accepted(name)]
    desk.hear(code_issued())
    desk.deliver()


def early(desk: Desk) -> int:
    """Return the number of stored callbacks that match no message yet."""
    with begin(SYSTEM) as work:
        return work.session.scalar(select(func.count()).select_from(EarlyCallback)) or 0


@pytest.mark.parametrize("order", list(permutations([*WORDS, "sent", "delivered"]))[::7])
def test_any_order_ends_delivered(desk: Desk, order: tuple[str, ...]) -> None:
    sent(desk)
    for word in order:
        says(desk, "SM1", word)
    assert desk.delivery().state == "delivered"


def test_a_failure_names_the_providers_code(desk: Desk) -> None:
    sent(desk)
    says(desk, "SM1", "undelivered", error="30003")
    says(desk, "SM1", "sent")
    failed = desk.delivery()
    assert (failed.state, failed.problem) == ("failed", "provider 30003")


def test_callback_may_arrive_before_the_response(desk: Desk) -> None:
    desk.hear(code_issued())
    [task] = claim("code")
    says(desk, "SM1", "delivered")
    says(desk, "SM1", "sent")
    assert desk.delivery().state == "sending"
    finish(task, Accepted("SM1"))
    assert desk.delivery().state == "delivered"
    assert early(desk) == 0


def test_callback_can_replace_a_lost_response(desk: Desk) -> None:
    desk.telephone.planned = [Unknown("answer lost")]
    desk.hear(code_issued())
    desk.deliver()
    assert desk.telephone.about == [desk.delivery().id]
    says(desk, "SM1", "sent", delivery_id=desk.delivery().id)
    says(desk, "SM1", "delivered")
    desk.later(minutes=1)
    desk.deliver()
    found = desk.delivery()
    assert (found.state, found.provider_id, found.sealed) == ("delivered", "SM1", None)
    assert len(desk.telephone.texts) == 1


def test_callback_does_not_overwrite_an_existing_provider_id(desk: Desk) -> None:
    sent(desk)
    named = desk.delivery().id
    desk.telephone.planned = [Unknown("answer lost")]
    desk.hear(code_issued())
    desk.deliver()
    says(desk, "SMforeign", "undelivered", delivery_id=named)
    assert [(each.state, each.provider_id) for each in desk.deliveries()] == [
        ("sent", "SM1"),
        ("sending", None),
    ]


@pytest.mark.parametrize("status", ["exploded", "", "DELIVERED"])
def test_unknown_status_changes_nothing(desk: Desk, status: str) -> None:
    sent(desk)
    before = desk.everything_kept()
    says(desk, "SM1", status)
    assert desk.everything_kept() == before


def test_unmatched_callback_is_purged_after_a_day(desk: Desk) -> None:
    says(desk, "SMnobody", "delivered", delivery_id="nothing")
    assert early(desk) == 1
    desk.later(hours=23)
    with begin(SYSTEM) as work:
        assert forget_stray_callbacks(work) == 0
    desk.later(hours=2)
    with begin(SYSTEM) as work:
        assert forget_stray_callbacks(work) == 1
    assert early(desk) == 0


def test_a_replayed_callback_of_one_message_leaves_others_alone(desk: Desk) -> None:
    sent(desk, "SM1")
    sent(desk, "SM2")
    for _ in range(3):
        says(desk, "SM1", "delivered")
    assert [row.state for row in desk.deliveries()] == ["delivered", "sent"]


def test_early_status_does_not_revive_an_expired_code(desk: Desk) -> None:
    desk.hear(
        CodeIssued(
            person_id="nora",
            purpose="enrolment",
            mobile="+4799900001",
            sealed_code=seal("111111"),
            expires_at=code_issued().expires_at - timedelta(hours=1),
            language="en",
        )
    )
    desk.deliver()
    assert desk.delivery().state == "expired"
    says(desk, "SM9", "sent", delivery_id=desk.delivery().id)
    assert desk.delivery().state == "expired"
