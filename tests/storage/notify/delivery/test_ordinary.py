"""Ordinary deliveries: status look-ups, a day of retries, and isolation of poison messages."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from sqlalchemy import update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.identity.contract.events.secrets import MobileEnrolled
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.lanes import claim, finish
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.outcome import Accepted, NotTaken, Outcome, Refused, Unknown
from services.notify.delivery.store import deliveries
from services.notify.directory.store import Recipient
from tests.storage.notify.desk import NORAS_EMAIL, NORAS_MOBILE, SYSTEM, UTILITY, Desk, staff


def tell_nora(desk: Desk, *, email: str = "") -> None:
    """Trigger the mobile change notification to Nora's old number."""
    desk.hear(MobileEnrolled(person_id="nora", email=email, old_mobile=NORAS_MOBILE, language="nb"))


def test_sms_is_looked_up_after_a_lost_response(desk: Desk) -> None:
    desk.telephone.planned = [Unknown("answer lost")]
    tell_nora(desk)
    desk.deliver()
    desk.telephone.kept = [("SM1", NORAS_MOBILE, desk.telephone.texts[0][1], "delivered")]
    desk.later(seconds=61)
    desk.deliver()
    found = desk.delivery()
    assert (found.state, found.provider_id) == ("delivered", "SM1")
    assert len(desk.telephone.texts) == 1


def test_a_text_the_provider_never_saw_is_sent_again(desk: Desk) -> None:
    desk.telephone.planned = [Unknown("answer lost")]
    tell_nora(desk)
    desk.deliver()
    desk.later(seconds=59)
    desk.deliver()
    assert len(desk.telephone.texts) == 1
    desk.later(seconds=2)
    desk.deliver()
    assert len(desk.telephone.texts) == 2
    assert desk.delivery().state == "sent"
    assert desk.attempts() == ["unknown", "accepted"]


def test_earlier_identical_sms_is_not_mistaken_for_the_lost_one(desk: Desk) -> None:
    desk.telephone.planned = [Accepted("SM1"), Unknown("answer lost")]
    tell_nora(desk)
    desk.deliver()
    tell_nora(desk)
    desk.deliver()
    desk.telephone.kept = [("SM1", NORAS_MOBILE, desk.telephone.texts[0][1], "delivered")]
    desk.later(seconds=61)
    desk.deliver()
    assert len(desk.telephone.texts) == 3


def test_a_text_whose_process_died_is_looked_up_first(desk: Desk) -> None:
    tell_nora(desk)
    claim("ordinary")
    desk.later(seconds=31)
    desk.deliver()
    assert desk.telephone.looked_up == 1
    assert len(desk.telephone.texts) == 1


def test_without_a_callback_the_provider_is_asked_once(desk: Desk) -> None:
    desk.telephone.planned = [Accepted("SM1")]
    tell_nora(desk)
    desk.deliver()
    desk.telephone.kept = [("SM1", NORAS_MOBILE, "", "undelivered")]
    desk.later(minutes=11)
    desk.deliver()
    assert desk.delivery().state == "failed"
    assert len(desk.telephone.texts) == 1


def test_a_message_the_provider_has_lost_track_of_is_not_sent_again(desk: Desk) -> None:
    tell_nora(desk)
    desk.deliver()
    for _ in range(3):
        desk.later(minutes=11)
        desk.deliver()
    assert len(desk.telephone.texts) == 1
    assert desk.delivery().state == "sent"
    assert desk.telephone.looked_up == 1


def test_sms_still_held_by_the_provider_is_not_looked_up_again(desk: Desk) -> None:
    desk.telephone.planned = [Accepted("SM1")]
    desk.telephone.kept = [("SM1", NORAS_MOBILE, "", "a word we do not know")]
    tell_nora(desk)
    for _ in range(3):
        desk.deliver()
        desk.later(minutes=11)
    assert (desk.telephone.looked_up, desk.delivery().state) == (1, "sent")


def test_retries_follow_the_backoff_schedule_and_stop(desk: Desk) -> None:
    refusals: list[Outcome] = [NotTaken("twilio 20429") for _ in range(20)]
    desk.telephone.planned = refusals
    tell_nora(desk)
    tries_at = []
    for minute in range(60 * 11):
        before = len(desk.telephone.texts)
        if minute < 10 or minute % 10 == 0:
            desk.deliver()
        if len(desk.telephone.texts) > before:
            tries_at.append(minute)
        desk.later(minutes=1)
    assert len(tries_at) == 7
    assert desk.delivery().state == "failed"


def test_email_is_resent_with_the_same_id_after_a_lost_response(desk: Desk) -> None:
    desk.post.planned = [Unknown("answer lost")]
    tell_nora(desk, email=NORAS_EMAIL)
    desk.deliver()
    desk.later(seconds=61)
    desk.deliver()
    assert len(desk.post.mails) == 2
    assert [row.state for row in desk.deliveries()] == ["sent", "sent"]


def test_poison_message_fails_alone(desk: Desk) -> None:
    for _ in range(3):
        tell_nora(desk)
    ids = [row.id for row in desk.deliveries()]
    with begin(SYSTEM) as work:
        work.session.execute(
            update(Delivery).where(Delivery.id == ids[0]).values(message="no_such_message")
        )
        work.session.execute(update(Delivery).where(Delivery.id == ids[1]).values(values={}))
    desk.deliver()
    states = {row.id: row.state for row in desk.deliveries()}
    assert [states[each] for each in ids] == ["failed", "failed", "sent"]
    failed = desk.ask(ListDeliveries(failed=True), staff("administrator")).items
    assert {row.delivery_id: row.may_be_resent for row in failed} == {ids[0]: False, ids[1]: True}


def test_a_message_that_breaks_the_sender_is_tried_a_bounded_number_of_times(
    desk: Desk,
) -> None:
    tell_nora(desk)
    sent: list[str] = []

    def breaks(to: str, *_: object, **_how: object) -> Outcome:
        sent.append(to)
        raise RuntimeError("a fault of ours")

    desk.monkeypatch.setattr(desk.telephone, "text", breaks)
    for _ in range(30):
        desk.deliver()
        desk.later(minutes=2)
    assert len(sent) == 7
    assert desk.delivery().state == "failed"


def test_permanent_rejection_is_not_retried(desk: Desk) -> None:
    desk.telephone.planned = [Refused("twilio 21610")]
    tell_nora(desk)
    desk.deliver()
    desk.later(days=1)
    desk.deliver()
    assert len(desk.telephone.texts) == 1
    assert desk.delivery().problem == "twilio 21610"


@pytest.mark.parametrize(
    "late", [NotTaken("not reached"), Refused("smtp 550"), Unknown("answer lost"), Accepted("")]
)
def test_a_late_result_of_the_first_try_leaves_the_second_alone(desk: Desk, late: Outcome) -> None:
    desk.hear(MobileEnrolled(person_id="nora", email=NORAS_EMAIL, old_mobile=None, language="nb"))
    [first] = claim("ordinary")
    desk.later(seconds=91)
    [second] = claim("ordinary")
    assert first
    assert second
    lease_ends = desk.delivery().execute_after
    finish(first, late)
    under_way = desk.delivery()
    assert (under_way.state, under_way.execute_after) == ("sending", lease_ends)
    assert desk.attempts() == [type(late).__name__.lower(), None]
    finish(second, Accepted(""))
    assert desk.delivery().state == "sent"


def test_two_workers_never_claim_the_same_delivery(desk: Desk) -> None:
    tell_nora(desk)
    assert claim("ordinary")
    assert claim("ordinary") == []


def test_delivery_handled_by_another_worker_meanwhile_is_skipped(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    tell_nora(desk)
    found = deliveries.take_next("ordinary", clock.now(), 1)
    assert found == [desk.delivery().id], "a text by day or night is for the rules to say"
    [task] = claim("ordinary")
    monkeypatch.setattr(deliveries, "take_next", Mock(side_effect=[found, []]))
    assert claim("ordinary") == []
    assert desk.delivery().attempts == task.attempt == 1


@pytest.mark.parametrize("values", [{}, {"link": "/nyheter", "name": "Nora"}])
def test_a_message_is_given_exactly_the_values_it_names(desk: Desk, values: dict[str, str]) -> None:
    reader = Recipient("reader:nora", "nb", NORAS_EMAIL)
    with pytest.raises(KeyError, match="news_wanted wants"), begin(SYSTEM) as work:
        queue_message(work, "news_wanted", [reader], lambda _: values, utility=UTILITY)
    assert desk.deliveries() == []
