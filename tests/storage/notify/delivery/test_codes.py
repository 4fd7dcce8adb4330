"""One-time codes and links: sent once and never stored in plain text.

They are not resent if the outcome of a delivery is unknown.
"""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.seal import seal
from services.chassis.wake import on_wake
from services.identity.contract.events.secrets import LinkIssued
from services.notify.delivery.lanes import carry_out, claim, finish
from services.notify.delivery.rules.outcome import Accepted, NotTaken, Refused, Unknown
from tests.storage.notify.desk import CODE, NORAS_EMAIL, NORAS_MOBILE, Desk, code_issued
from tests.support.waiting import Worker

TOKEN = "xxTOKENxxTOKENxx"


def test_code_is_sent_and_not_stored(desk: Desk) -> None:
    desk.hear(code_issued())
    assert CODE not in desk.everything_kept()
    desk.deliver()
    ((to, words),) = desk.telephone.texts
    assert to == NORAS_MOBILE
    assert words.startswith(f"{CODE} ")
    sent = desk.delivery()
    assert (sent.state, sent.sealed, sent.attempts) == ("sent", None, 1)
    assert set(sent.values) == {"until"}
    assert CODE not in desk.everything_kept()


def test_link_is_sent_and_not_stored(desk: Desk) -> None:
    desk.hear(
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
    desk.deliver()
    ((to, mail),) = desk.post.mails
    assert to == NORAS_EMAIL
    assert f"/registrering/e-post/{TOKEN}" in mail.text
    assert f"/registrering/e-post/{TOKEN}" in mail.html
    assert "{token}" not in mail.text
    assert desk.delivery().sealed is None
    assert TOKEN not in desk.everything_kept()


def test_an_operators_link_leads_to_the_operators_portal(desk: Desk) -> None:
    desk.hear(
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
    assert "operator." in desk.delivery().values["link"]


def test_expired_code_is_erased_and_not_sent(desk: Desk) -> None:
    desk.hear(code_issued())
    desk.later(minutes=6)
    desk.deliver()
    assert desk.telephone.texts == []
    late = desk.delivery()
    assert (late.state, late.sealed) == ("expired", None)


def test_expiry_is_rechecked_just_before_sending(desk: Desk) -> None:
    desk.hear(code_issued())
    [task] = claim("code")
    desk.later(minutes=6)
    outcome = carry_out(task)
    assert outcome == Refused("too late")
    finish(task, outcome)
    assert desk.telephone.texts == []
    assert (desk.delivery().state, desk.delivery().sealed) == ("expired", None)


def test_code_is_not_resent_after_a_lost_response(desk: Desk) -> None:
    desk.telephone.planned = [Unknown("answer lost")]
    desk.hear(code_issued())
    desk.deliver()
    for _ in range(20):
        desk.later(seconds=20)
        desk.deliver()
    assert len(desk.telephone.texts) == 1
    lost = desk.delivery()
    assert (lost.state, lost.problem, lost.sealed) == ("failed", "answer lost", None)
    assert desk.attempts() == ["unknown"]


def test_a_code_whose_process_died_is_never_sent_again(desk: Desk) -> None:
    desk.hear(code_issued())
    claim("code")
    desk.later(minutes=1)
    desk.deliver()
    assert desk.telephone.texts == []
    assert (desk.delivery().state, desk.delivery().sealed) == ("failed", None)
    assert desk.attempts() == [None]


def test_code_is_retried_when_the_provider_did_not_accept_it(desk: Desk) -> None:
    desk.telephone.planned = [NotTaken("twilio 20429"), NotTaken("not reached")]
    desk.hear(code_issued())
    for _ in range(3):
        desk.deliver()
        desk.later(seconds=5)
    assert len(desk.telephone.texts) == 3
    assert desk.delivery().state == "sent"
    assert desk.attempts() == ["nottaken", "nottaken", "accepted"]


def test_worker_is_woken_for_a_codes_retry(desk: Desk) -> None:
    lane = Worker()
    desk.telephone.planned = [NotTaken("not reached")]
    desk.hear(code_issued())
    on_wake("deliver_codes", lane)
    desk.deliver()
    assert len(desk.telephone.texts) == 1
    while len(desk.telephone.texts) < 2:  # retries from other tests may also wake it
        assert lane.woken.wait(10)
        lane.woken.clear()
        desk.deliver()


def test_rejected_number_is_not_retried(desk: Desk) -> None:
    desk.telephone.planned = [Refused("twilio 21211")]
    desk.hear(code_issued())
    desk.deliver()
    desk.later(minutes=1)
    desk.deliver()
    given_up = desk.delivery()
    assert (given_up.state, given_up.problem) == ("failed", "twilio 21211")
    assert given_up.sealed is None
    assert len(desk.telephone.texts) == 1


def test_secret_encrypted_for_another_key_fails_the_delivery(desk: Desk) -> None:
    desk.hear(code_issued().model_copy(update={"sealed_code": "bm90IHNlYWxlZA=="}))
    desk.hear(code_issued("111222"))
    desk.deliver()
    assert sorted(delivery.state for delivery in desk.deliveries()) == ["failed", "sent"]
    (text,) = desk.telephone.texts
    assert "111222" in str(text)


@pytest.mark.parametrize("times", [2, 5])
def test_the_same_event_makes_one_message(desk: Desk, times: int) -> None:
    event = code_issued()
    envelope = desk.told(event)
    for _ in range(times):
        desk.react(event, envelope)
        desk.deliver()
    assert len(desk.telephone.texts) == 1


def test_late_result_of_a_timed_out_worker_is_recorded(desk: Desk) -> None:
    desk.hear(code_issued())
    [task] = claim("code")
    desk.later(minutes=1)
    desk.deliver()
    assert desk.delivery().state == "failed"
    finish(task, Accepted("SMlate"))
    assert desk.delivery().state == "failed"
    assert desk.delivery().provider_id == "SMlate"
