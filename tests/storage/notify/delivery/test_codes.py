"""One-time codes and links: sent once and never stored in plain text.

They are not resent if the outcome of a delivery is unknown.
"""

from __future__ import annotations

from datetime import timedelta

import pytest
from sqlalchemy import update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.seal import seal
from services.chassis.wake import on_wake
from services.identity.contract.events.secrets import LinkIssued
from services.notify.delivery.lanes import carry_out, claim, finish
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.outcome import Accepted, NotTaken, Refused, Unknown
from tests.storage.notify.driver import CODE, NORAS_EMAIL, NORAS_MOBILE, SYSTEM, Driver, code_issued
from tests.support.waiting import Worker

TOKEN = "xxTOKENxxTOKENxx"


def test_code_is_sent_and_not_stored(driver: Driver) -> None:
    driver.consume(code_issued())
    assert CODE not in driver.everything_stored()
    driver.deliver()
    ((to, words),) = driver.telephone.texts
    assert to == NORAS_MOBILE
    assert words.startswith(f"{CODE} ")
    sent = driver.delivery()
    assert (sent.state, sent.sealed, sent.attempts) == ("sent", None, 1)
    assert set(sent.values) == {"until"}
    assert CODE not in driver.everything_stored()


def test_link_is_sent_and_not_stored(driver: Driver) -> None:
    driver.consume(
        LinkIssued(
            person_id="nora",
            purpose="registration",
            portal="contractor",
            email=NORAS_EMAIL,
            path="/registrering/e-post/{token}",
            sealed_token=seal(TOKEN),
            expires_at=clock.now() + timedelta(hours=1),
            language="en",
        )
    )
    driver.deliver()
    ((to, mail),) = driver.post.mails
    assert to == NORAS_EMAIL
    assert f"/registrering/e-post/{TOKEN}" in mail.text
    assert f"/registrering/e-post/{TOKEN}" in mail.html
    assert "{token}" not in mail.text
    assert driver.delivery().sealed is None
    assert TOKEN not in driver.everything_stored()


def test_an_operators_link_leads_to_the_operators_portal(driver: Driver) -> None:
    driver.consume(
        LinkIssued(
            person_id="vera",
            purpose="enrolment",
            portal="operator",
            email="vera@vann.example",
            path="/mobil/{token}",
            sealed_token=seal(TOKEN),
            expires_at=clock.now() + timedelta(hours=1),
            language="nb",
        )
    )
    assert "operator." in driver.delivery().values["link"]


def test_expired_code_is_erased_and_not_sent(driver: Driver) -> None:
    driver.consume(code_issued())
    driver.later(minutes=6)
    driver.deliver()
    assert driver.telephone.texts == []
    late = driver.delivery()
    assert (late.state, late.sealed) == ("expired", None)


def test_expiry_is_rechecked_just_before_sending(driver: Driver) -> None:
    driver.consume(code_issued())
    [task] = claim("code")
    driver.later(minutes=6)
    outcome = carry_out(task)
    assert outcome == Refused("too late")
    finish(task, outcome)
    assert driver.telephone.texts == []
    assert (driver.delivery().state, driver.delivery().sealed) == ("expired", None)


def test_code_is_not_resent_after_a_lost_response(driver: Driver) -> None:
    driver.telephone.planned = [Unknown("answer lost")]
    driver.consume(code_issued())
    driver.deliver()
    for _ in range(20):
        driver.later(seconds=20)
        driver.deliver()
    assert len(driver.telephone.texts) == 1
    lost = driver.delivery()
    assert (lost.state, lost.problem, lost.sealed) == ("failed", "answer lost", None)
    assert driver.attempts() == ["unknown"]


def test_a_code_whose_process_died_is_never_sent_again(driver: Driver) -> None:
    driver.consume(code_issued())
    claim("code")
    driver.later(minutes=1)
    driver.deliver()
    assert driver.telephone.texts == []
    assert (driver.delivery().state, driver.delivery().sealed) == ("failed", None)
    assert driver.attempts() == [None]


def test_code_is_retried_when_the_provider_did_not_accept_it(driver: Driver) -> None:
    driver.telephone.planned = [NotTaken("twilio 20429"), NotTaken("not reached")]
    driver.consume(code_issued())
    for _ in range(3):
        driver.deliver()
        driver.later(seconds=5)
    assert len(driver.telephone.texts) == 3
    assert driver.delivery().state == "sent"
    assert driver.attempts() == ["nottaken", "nottaken", "accepted"]


def test_worker_is_woken_for_a_codes_retry(driver: Driver) -> None:
    lane = Worker()
    driver.telephone.planned = [NotTaken("not reached")]
    driver.consume(code_issued())
    on_wake("deliver_codes", lane)
    driver.deliver()
    assert len(driver.telephone.texts) == 1
    while len(driver.telephone.texts) < 2:  # retries from other tests may also wake it
        assert lane.woken.wait(10)
        lane.woken.clear()
        driver.deliver()


def test_rejected_number_is_not_retried(driver: Driver) -> None:
    driver.telephone.planned = [Refused("twilio 21211")]
    driver.consume(code_issued())
    driver.deliver()
    driver.later(minutes=1)
    driver.deliver()
    given_up = driver.delivery()
    assert (given_up.state, given_up.problem) == ("failed", "twilio 21211")
    assert given_up.sealed is None
    assert len(driver.telephone.texts) == 1


def test_secret_encrypted_for_another_key_fails_the_delivery(driver: Driver) -> None:
    driver.consume(code_issued().model_copy(update={"sealed_code": "bm90IHNlYWxlZA=="}))
    driver.consume(code_issued("111222"))
    driver.deliver()
    assert sorted(delivery.state for delivery in driver.deliveries()) == ["failed", "sent"]
    (text,) = driver.telephone.texts
    assert "111222" in str(text)


@pytest.mark.parametrize("times", [2, 5])
def test_the_same_event_makes_one_message(driver: Driver, times: int) -> None:
    event = code_issued()
    envelope = driver.envelope(event)
    for _ in range(times):
        driver.react(event, envelope)
        driver.deliver()
    assert len(driver.telephone.texts) == 1


def test_late_result_of_a_timed_out_worker_is_recorded(driver: Driver) -> None:
    driver.consume(code_issued())
    [task] = claim("code")
    driver.later(minutes=1)
    driver.deliver()
    assert driver.delivery().state == "failed"
    finish(task, Accepted("SMlate"))
    assert driver.delivery().state == "failed"
    assert driver.delivery().provider_id == "SMlate"


def test_a_code_whose_secret_is_erased_fails_without_an_sms(driver: Driver) -> None:
    driver.consume(code_issued())
    with begin(SYSTEM) as work:
        work.session.execute(update(Delivery).values(sealed=None))
    driver.deliver()
    assert (driver.delivery().state, driver.telephone.texts) == ("failed", [])
