"""Password change and password reset by e-mail."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest
from sqlalchemy import select

from services.chassis import clock
from services.chassis.db.tables import Outbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.errors import (
    LinkExpired,
    SessionEnded,
    StepUpNeeded,
    TooManySends,
    TooManyTries,
    UnknownUtility,
    WeakPassword,
    WrongLogin,
    WrongPassword,
)
from services.identity.contract.operations.factors import MakeRecoveryCodes
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.passwords import (
    AskPasswordReset,
    ChangePassword,
    ResetPassword,
)
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.types.enums import Portal
from services.identity.login.sweeps import send_reset_links
from tests.storage.identity.driver import BERGEN, NORA, NORAS_MOBILE, PASSWORD, SYSTEM, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

NEW = "kumlokk-og-rist-88"


def sweep() -> int:
    with begin(SYSTEM) as work:
        return send_reset_links(work)


def reset_request(email: str = NORA, portal: Portal = "contractor") -> AskPasswordReset:
    return AskPasswordReset(
        email=email, portal=portal, utility=BERGEN, caller=Caller(address="198.51.100.7")
    )


def linked(driver: Driver) -> str:
    """Request a password reset for Nora and return the link's token."""
    driver.request(reset_request())
    sweep()
    return driver.link()


def test_password_change_ends_other_sessions_and_is_published(driver: Driver, nora: Actor) -> None:
    other = driver.log_in()
    driver.request(ChangePassword(current=PASSWORD, password=NEW), nora)
    gone = CheckSession(secret=other.secret, portal="contractor")
    assert isinstance(driver.refused(gone), SessionEnded)
    old = BeginLogin(email=NORA, password=PASSWORD, portal="contractor", utility=BERGEN)
    assert isinstance(driver.refused(old), WrongLogin)
    assert driver.begin_login(password=NEW).next == "factor"
    [reported] = driver.published("password_changed")
    assert (reported["how"], reported["email"], reported["mobile"]) == (
        "changed",
        NORA,
        NORAS_MOBILE,
    )
    assert "email" not in driver.recorded("password_changed.v1")[0]


def test_wrong_current_password_is_rejected_and_throttled(driver: Driver, nora: Actor) -> None:
    wrong = ChangePassword(current="feil-passord", password=NEW)
    for _ in range(5):
        assert isinstance(driver.refused(wrong, nora), WrongPassword)
    right = ChangePassword(current=PASSWORD, password=NEW)
    assert isinstance(driver.refused(right, nora), TooManyTries)


def test_weak_password_and_stale_session_are_rejected(driver: Driver, nora: Actor) -> None:
    weak = ChangePassword(current=PASSWORD, password="nora-nordvik-1")
    assert isinstance(driver.refused(weak, nora), WeakPassword)
    driver.later(601)
    good = ChangePassword(current=PASSWORD, password=NEW)
    assert isinstance(driver.refused(good, nora), StepUpNeeded)


def test_reset_link_sets_the_password_without_logging_in(driver: Driver, nora: Actor) -> None:
    driver.request(MakeRecoveryCodes(), nora)
    token = linked(driver)
    [reported] = driver.published("link_issued")
    assert (reported["purpose"], reported["portal"]) == ("password_reset", "contractor")
    sessions = driver.count("login_session")
    reply = driver.request(ResetPassword(token=token, password=NEW))
    assert reply.model_dump() == {}
    assert driver.count("login_session") == sessions
    assert driver.published("session_ended")[-1]["session_id"] == nora.session_id
    assert driver.published("password_changed")[-1]["how"] == "reset"
    step = driver.begin_login(password=NEW)
    assert (step.next, step.methods) == ("factor", ["sms", "recovery"])


def test_only_the_latest_link_works_and_only_once(driver: Driver, nora: Actor) -> None:
    first = linked(driver)
    driver.later(45)
    assert linked(driver) == first, "at most one link a minute"
    driver.later(16)
    second = linked(driver)
    assert second != first
    old = ResetPassword(token=first, password=NEW)
    assert isinstance(driver.refused(old), LinkExpired)
    driver.request(ResetPassword(token=second, password=NEW))
    again = ResetPassword(token=second, password="et-annet-passord-9")
    assert isinstance(driver.refused(again), LinkExpired)
    assert isinstance(driver.refused(ResetPassword(token="x" * 43, password=NEW)), LinkExpired)
    assert linked(driver) != second, "a used link is replaced at once"


def test_a_weak_password_does_not_use_the_link_up(driver: Driver, nora: Actor) -> None:
    token = linked(driver)
    assert isinstance(driver.refused(ResetPassword(token=token, password="kort")), WeakPassword)
    driver.request(ResetPassword(token=token, password=NEW))


def test_link_expires_after_half_an_hour_or_on_password_change(driver: Driver, nora: Actor) -> None:
    token = linked(driver)
    driver.request(ChangePassword(current=PASSWORD, password=NEW), nora)
    late = ResetPassword(token=token, password=NEW)
    assert isinstance(driver.refused(late), LinkExpired)
    before = clock.now()
    token = linked(driver)
    ends = datetime.fromisoformat(driver.published("link_issued")[-1]["expires_at"])
    assert before <= ends - timedelta(minutes=30) <= clock.now(), "as the e-mail says"
    driver.later(1801)
    assert isinstance(driver.refused(ResetPassword(token=token, password=NEW)), LinkExpired)


def test_reset_clears_the_lockout(driver: Driver, nora: Actor) -> None:
    wrong = BeginLogin(email=NORA, password="feil-passord", portal="contractor", utility=BERGEN)
    for _ in range(6):
        driver.refused(wrong)
    driver.request(ResetPassword(token=linked(driver), password=NEW))
    assert driver.begin_login(password=NEW).next == "factor"


def test_reset_response_is_uniform_and_only_a_valid_account_gets_mail(
    driver: Driver, nora: Actor
) -> None:
    before = driver.count("outbox"), driver.count("audit")
    replies = {
        driver.request(reset_request(email, portal)).model_dump_json()
        for email, portal in (
            (NORA, "contractor"),
            ("ukjent@muffe.example", "contractor"),
            (NORA, "operator"),
        )
    }
    assert replies == {"{}"}
    assert (driver.count("outbox"), driver.count("audit")) == before
    assert driver.count("reset_request") == 3
    assert sweep() == 3
    assert len(driver.published("link_issued")) == 1
    assert driver.count("reset_request") == 0


def test_reset_request_does_not_look_up_the_address_before_responding(
    driver: Driver, nora: Actor, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Neither the response nor its timing can then depend on whether the account exists."""

    def looked(*_: object) -> None:
        raise AssertionError("looked")

    monkeypatch.setattr("services.identity.store.people.find_by_email", looked)
    driver.request(reset_request())
    driver.request(reset_request("ukjent@muffe.example"))


def test_recipient_is_limited_to_three_reset_mails_in_ten_minutes(
    driver: Driver, nora: Actor
) -> None:
    for _ in range(5):
        driver.request(reset_request())
        sweep()
        driver.later(61)
    assert len(driver.published("link_issued")) == 3
    with begin(SYSTEM) as work:
        mails = work.session.scalars(select(Outbox.id).where(Outbox.type == "link_issued.v1"))
        assert len(mails.all()) == 3


def test_eight_requests_send_one_mail_with_a_working_link(driver: Driver, nora: Actor) -> None:
    for _ in range(8):
        driver.request(reset_request())
        sweep()
    [reported] = driver.published("link_issued")
    assert reported["email"] == NORA
    driver.request(ResetPassword(token=driver.link(), password=NEW))
    assert driver.begin_login(password=NEW).next == "factor"


def test_ip_address_is_limited_to_twenty_reset_requests_an_hour(driver: Driver) -> None:
    for number in range(20):
        driver.request(reset_request(f"noen{number}@muffe.example"))
    refused = driver.refused(reset_request("enda-en@muffe.example"))
    assert isinstance(refused, TooManySends)
    assert (refused.retry_after or 0) > 0
    driver.later(3601)
    driver.request(reset_request())


def test_an_unknown_utility_is_refused(driver: Driver) -> None:
    nowhere = reset_request().model_copy(update={"utility": "atlantis"})
    assert isinstance(driver.refused(nowhere), UnknownUtility)


def test_reset_link_does_not_delay_or_invalidate_a_colleagues(driver: Driver, nora: Actor) -> None:
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    hers = linked(driver)
    driver.request(reset_request(PER))
    sweep()
    for token in (hers, driver.link(PER)):
        driver.request(ResetPassword(token=token, password=NEW))
    assert [reported["email"] for reported in driver.published("password_changed")] == [NORA, PER]


def test_two_replicas_do_not_take_the_same_reset_request(driver: Driver, nora: Actor) -> None:
    driver.request(reset_request())
    with begin(SYSTEM) as work:
        assert (send_reset_links(work), sweep()) == (1, 0)
