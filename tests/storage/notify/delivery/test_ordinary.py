"""Ordinary deliveries: status look-ups, a day of retries, and isolation of poison messages."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from sqlalchemy import update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.seal import seal
from services.identity.contract.events.secrets import MobileEnrolled
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.lanes import claim, finish
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.recipients import Recipient
from services.notify.delivery.rules.outcome import Accepted, NotTaken, Outcome, Refused, Unknown
from services.notify.delivery.store import deliveries
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, SYSTEM, UTILITY, Driver, staff


def notify_nora(driver: Driver, *, email: str = "") -> None:
    """Trigger the mobile change notification to Nora's old number."""
    driver.consume(
        MobileEnrolled(person_id="nora", email=email, old_mobile=NORAS_MOBILE, language="nb")
    )


def test_sms_is_looked_up_after_a_lost_response(driver: Driver) -> None:
    driver.telephone.planned = [Unknown("answer lost")]
    notify_nora(driver)
    driver.deliver()
    driver.telephone.kept = [("SM1", NORAS_MOBILE, driver.telephone.texts[0][1], "delivered")]
    driver.later(seconds=61)
    driver.deliver()
    found = driver.delivery()
    assert (found.state, found.provider_id) == ("delivered", "SM1")
    assert len(driver.telephone.texts) == 1


def test_sms_with_a_secret_link_is_found_after_a_lost_response(driver: Driver) -> None:
    owner = Recipient("owner:per", "nb", "", mobile=NORAS_MOBILE)
    values = dict.fromkeys(("number", "firm", "answer_by", "day"), "x")
    values["link"] = "https://portal.example/eier/{token}"
    driver.telephone.planned = [Unknown("answer lost")]
    with begin(SYSTEM) as work:
        queue_message(
            work, "owner_asked", [owner], lambda _: values, sealed=seal("s3cret"), utility=UTILITY
        )
    driver.deliver()
    [(_, body)] = driver.telephone.texts
    assert "/eier/s3cret" in body
    driver.telephone.kept = [("SM1", NORAS_MOBILE, body, "delivered")]
    driver.later(seconds=61)
    driver.deliver()
    assert (driver.delivery().state, len(driver.telephone.texts)) == ("delivered", 1)


def test_a_text_the_provider_never_saw_is_sent_again(driver: Driver) -> None:
    driver.telephone.planned = [Unknown("answer lost")]
    notify_nora(driver)
    driver.deliver()
    driver.later(seconds=59)
    driver.deliver()
    assert len(driver.telephone.texts) == 1
    driver.later(seconds=2)
    driver.deliver()
    assert len(driver.telephone.texts) == 2
    assert driver.delivery().state == "sent"
    assert driver.attempts() == ["unknown", "accepted"]


def test_earlier_identical_sms_is_not_mistaken_for_the_lost_one(driver: Driver) -> None:
    driver.telephone.planned = [Accepted("SM1"), Unknown("answer lost")]
    notify_nora(driver)
    driver.deliver()
    notify_nora(driver)
    driver.deliver()
    driver.telephone.kept = [("SM1", NORAS_MOBILE, driver.telephone.texts[0][1], "delivered")]
    driver.later(seconds=61)
    driver.deliver()
    assert len(driver.telephone.texts) == 3


def test_a_text_whose_process_died_is_looked_up_first(driver: Driver) -> None:
    notify_nora(driver)
    claim("ordinary")
    driver.later(seconds=31)
    driver.deliver()
    assert driver.telephone.looked_up == 1
    assert len(driver.telephone.texts) == 1


def test_without_a_callback_the_provider_is_asked_once(driver: Driver) -> None:
    driver.telephone.planned = [Accepted("SM1")]
    notify_nora(driver)
    driver.deliver()
    driver.telephone.kept = [("SM1", NORAS_MOBILE, "", "undelivered")]
    driver.later(minutes=11)
    driver.deliver()
    assert driver.delivery().state == "failed"
    assert len(driver.telephone.texts) == 1


def test_a_message_the_provider_has_lost_track_of_is_not_sent_again(driver: Driver) -> None:
    notify_nora(driver)
    driver.deliver()
    for _ in range(3):
        driver.later(minutes=11)
        driver.deliver()
    assert len(driver.telephone.texts) == 1
    assert driver.delivery().state == "sent"
    assert driver.telephone.looked_up == 1


def test_sms_still_held_by_the_provider_is_not_looked_up_again(driver: Driver) -> None:
    driver.telephone.planned = [Accepted("SM1")]
    driver.telephone.kept = [("SM1", NORAS_MOBILE, "", "a word we do not know")]
    notify_nora(driver)
    for _ in range(3):
        driver.deliver()
        driver.later(minutes=11)
    assert (driver.telephone.looked_up, driver.delivery().state) == (1, "sent")


def test_retries_follow_the_backoff_schedule_and_stop(driver: Driver) -> None:
    refusals: list[Outcome] = [NotTaken("twilio 20429") for _ in range(20)]
    driver.telephone.planned = refusals
    notify_nora(driver)
    tries_at = []
    for minute in range(60 * 25):
        before = len(driver.telephone.texts)
        if minute < 10 or minute % 10 == 0:
            driver.deliver()
        if len(driver.telephone.texts) > before:
            tries_at.append(minute)
        driver.later(minutes=1)
    assert len(tries_at) == 9
    assert driver.delivery().state == "failed"


def test_email_is_resent_with_the_same_id_after_a_lost_response(driver: Driver) -> None:
    driver.post.planned = [Unknown("answer lost")]
    notify_nora(driver, email=NORAS_EMAIL)
    driver.deliver()
    driver.later(seconds=61)
    driver.deliver()
    assert len(driver.post.mails) == 2
    assert [row.state for row in driver.deliveries()] == ["sent", "sent"]


def test_poison_message_fails_alone(driver: Driver) -> None:
    for _ in range(3):
        notify_nora(driver)
    ids = [row.id for row in driver.deliveries()]
    with begin(SYSTEM) as work:
        work.session.execute(
            update(Delivery).where(Delivery.id == ids[0]).values(message="no_such_message")
        )
        work.session.execute(update(Delivery).where(Delivery.id == ids[1]).values(values={}))
    driver.deliver()
    states = {row.id: row.state for row in driver.deliveries()}
    assert [states[each] for each in ids] == ["failed", "failed", "sent"]
    failed = driver.request(ListDeliveries(failed=True), staff("administrator")).items
    assert {row.delivery_id: row.may_be_resent for row in failed} == {ids[0]: False, ids[1]: True}


def test_a_message_that_breaks_the_sender_is_tried_a_bounded_number_of_times(
    driver: Driver,
) -> None:
    notify_nora(driver)
    sent: list[str] = []

    def breaks(to: str, *_: object, **_how: object) -> Outcome:
        sent.append(to)
        raise RuntimeError("a fault of ours")

    driver.monkeypatch.setattr(driver.telephone, "text", breaks)
    for _ in range(30):
        driver.deliver()
        driver.later(minutes=2)
    assert len(sent) == 9
    assert driver.delivery().state == "failed"


def test_permanent_rejection_is_not_retried(driver: Driver) -> None:
    driver.telephone.planned = [Refused("twilio 21610")]
    notify_nora(driver)
    driver.deliver()
    driver.later(days=1)
    driver.deliver()
    assert len(driver.telephone.texts) == 1
    assert driver.delivery().problem == "twilio 21610"


@pytest.mark.parametrize(
    "late", [NotTaken("not reached"), Refused("smtp 550"), Unknown("answer lost"), Accepted("")]
)
def test_a_late_result_of_the_first_try_leaves_the_second_alone(
    driver: Driver, late: Outcome
) -> None:
    driver.consume(
        MobileEnrolled(person_id="nora", email=NORAS_EMAIL, old_mobile=None, language="nb")
    )
    [first] = claim("ordinary")
    driver.later(seconds=91)
    [second] = claim("ordinary")
    assert first
    assert second
    lease_ends = driver.delivery().execute_after
    finish(first, late)
    under_way = driver.delivery()
    assert (under_way.state, under_way.execute_after) == ("sending", lease_ends)
    assert driver.attempts() == [type(late).__name__.lower(), None]
    finish(second, Accepted(""))
    assert driver.delivery().state == "sent"


def test_two_workers_never_claim_the_same_delivery(driver: Driver) -> None:
    notify_nora(driver)
    assert claim("ordinary")
    assert claim("ordinary") == []


def test_delivery_handled_by_another_worker_meanwhile_is_skipped(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    notify_nora(driver)
    found = deliveries.take_next("ordinary", clock.now(), 1)
    assert found == [driver.delivery().id], "a text by day or night is for the rules to say"
    [task] = claim("ordinary")
    monkeypatch.setattr(deliveries, "take_next", Mock(side_effect=[found, []]))
    assert claim("ordinary") == []
    assert driver.delivery().attempts == task.attempt == 1


@pytest.mark.parametrize("values", [{}, {"link": "/nyheter", "name": "Nora"}])
def test_a_message_is_given_exactly_the_values_it_names(
    driver: Driver, values: dict[str, str]
) -> None:
    reader = Recipient("reader:nora", "nb", NORAS_EMAIL)
    with pytest.raises(KeyError, match="news_wanted wants"), begin(SYSTEM) as work:
        queue_message(work, "news_wanted", [reader], lambda _: values, utility=UTILITY)
    assert driver.deliveries() == []
