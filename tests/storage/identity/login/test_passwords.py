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
from tests.storage.identity.desk import BERGEN, NORA, NORAS_MOBILE, PASSWORD, SYSTEM, Desk
from tests.storage.identity.invited import PER, PERS_MOBILE

NEW = "kumlokk-og-rist-88"


def sweep() -> int:
    with begin(SYSTEM) as work:
        return send_reset_links(work)


def ask(email: str = NORA, portal: Portal = "contractor") -> AskPasswordReset:
    return AskPasswordReset(
        email=email, portal=portal, utility=BERGEN, caller=Caller(address="198.51.100.7")
    )


def linked(desk: Desk) -> str:
    """Request a password reset for Nora and return the link's token."""
    desk.ask(ask())
    sweep()
    return desk.link()


def test_password_change_ends_other_sessions_and_is_published(desk: Desk, nora: Actor) -> None:
    other = desk.log_in()
    desk.ask(ChangePassword(current=PASSWORD, password=NEW), nora)
    gone = CheckSession(secret=other.secret, portal="contractor")
    assert isinstance(desk.refused(gone), SessionEnded)
    old = BeginLogin(email=NORA, password=PASSWORD, portal="contractor", utility=BERGEN)
    assert isinstance(desk.refused(old), WrongLogin)
    assert desk.begin_login(password=NEW).next == "factor"
    [told] = desk.told("password_changed")
    assert (told["how"], told["email"], told["mobile"]) == ("changed", NORA, NORAS_MOBILE)
    assert "email" not in desk.recorded("password_changed.v1")[0]


def test_wrong_current_password_is_rejected_and_throttled(desk: Desk, nora: Actor) -> None:
    wrong = ChangePassword(current="feil-passord", password=NEW)
    for _ in range(5):
        assert isinstance(desk.refused(wrong, nora), WrongPassword)
    right = ChangePassword(current=PASSWORD, password=NEW)
    assert isinstance(desk.refused(right, nora), TooManyTries)


def test_weak_password_and_stale_session_are_rejected(desk: Desk, nora: Actor) -> None:
    weak = ChangePassword(current=PASSWORD, password="nora-nordvik-1")
    assert isinstance(desk.refused(weak, nora), WeakPassword)
    desk.later(601)
    good = ChangePassword(current=PASSWORD, password=NEW)
    assert isinstance(desk.refused(good, nora), StepUpNeeded)


def test_reset_link_sets_the_password_without_logging_in(desk: Desk, nora: Actor) -> None:
    desk.ask(MakeRecoveryCodes(), nora)
    token = linked(desk)
    [told] = desk.told("link_issued")
    assert (told["purpose"], told["portal"]) == ("password_reset", "contractor")
    sessions = desk.count("login_session")
    reply = desk.ask(ResetPassword(token=token, password=NEW))
    assert reply.model_dump() == {}
    assert desk.count("login_session") == sessions
    assert desk.told("session_ended")[-1]["session_id"] == nora.session_id
    assert desk.told("password_changed")[-1]["how"] == "reset"
    step = desk.begin_login(password=NEW)
    assert (step.next, step.methods) == ("factor", ["sms", "recovery"])


def test_only_the_latest_link_works_and_only_once(desk: Desk, nora: Actor) -> None:
    first = linked(desk)
    desk.later(61)
    second = linked(desk)
    old = ResetPassword(token=first, password=NEW)
    assert isinstance(desk.refused(old), LinkExpired)
    desk.ask(ResetPassword(token=second, password=NEW))
    again = ResetPassword(token=second, password="et-annet-passord-9")
    assert isinstance(desk.refused(again), LinkExpired)
    assert isinstance(desk.refused(ResetPassword(token="x" * 43, password=NEW)), LinkExpired)


def test_a_weak_password_does_not_use_the_link_up(desk: Desk, nora: Actor) -> None:
    token = linked(desk)
    assert isinstance(desk.refused(ResetPassword(token=token, password="kort")), WeakPassword)
    desk.ask(ResetPassword(token=token, password=NEW))


def test_link_expires_after_half_an_hour_or_on_password_change(desk: Desk, nora: Actor) -> None:
    token = linked(desk)
    desk.ask(ChangePassword(current=PASSWORD, password=NEW), nora)
    late = ResetPassword(token=token, password=NEW)
    assert isinstance(desk.refused(late), LinkExpired)
    before = clock.now()
    token = linked(desk)
    ends = datetime.fromisoformat(desk.told("link_issued")[-1]["expires_at"])
    assert before <= ends - timedelta(minutes=30) <= clock.now(), "as the e-mail says"
    desk.later(1801)
    assert isinstance(desk.refused(ResetPassword(token=token, password=NEW)), LinkExpired)


def test_reset_clears_the_lockout(desk: Desk, nora: Actor) -> None:
    wrong = BeginLogin(email=NORA, password="feil-passord", portal="contractor", utility=BERGEN)
    for _ in range(6):
        desk.refused(wrong)
    desk.ask(ResetPassword(token=linked(desk), password=NEW))
    assert desk.begin_login(password=NEW).next == "factor"


def test_reset_response_is_uniform_and_only_a_valid_account_gets_mail(
    desk: Desk, nora: Actor
) -> None:
    before = desk.count("outbox"), desk.count("audit")
    replies = {
        desk.ask(ask(email, portal)).model_dump_json()
        for email, portal in (
            (NORA, "contractor"),
            ("ukjent@muffe.example", "contractor"),
            (NORA, "operator"),
        )
    }
    assert replies == {"{}"}
    assert (desk.count("outbox"), desk.count("audit")) == before
    assert desk.count("reset_request") == 3
    assert sweep() == 3
    assert len(desk.told("link_issued")) == 1
    assert desk.count("reset_request") == 0


def test_reset_request_does_not_look_up_the_address_before_responding(
    desk: Desk, nora: Actor, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Neither the response nor its timing can then depend on whether the account exists."""

    def looked(*_: object) -> None:
        raise AssertionError("looked")

    monkeypatch.setattr("services.identity.store.people.find_by_email", looked)
    desk.ask(ask())
    desk.ask(ask("ukjent@muffe.example"))


def test_recipient_is_limited_to_three_reset_mails_in_ten_minutes(desk: Desk, nora: Actor) -> None:
    for _ in range(5):
        desk.ask(ask())
        sweep()
        desk.later(61)
    assert len(desk.told("link_issued")) == 3
    with begin(SYSTEM) as work:
        mails = work.session.scalars(select(Outbox.id).where(Outbox.type == "link_issued.v1"))
        assert len(mails.all()) == 3


def test_eight_requests_send_one_mail_with_a_working_link(desk: Desk, nora: Actor) -> None:
    for _ in range(8):
        desk.ask(ask())
        sweep()
    [told] = desk.told("link_issued")
    assert told["email"] == NORA
    desk.ask(ResetPassword(token=desk.link(), password=NEW))
    assert desk.begin_login(password=NEW).next == "factor"


def test_ip_address_is_limited_to_twenty_reset_requests_an_hour(desk: Desk) -> None:
    for number in range(20):
        desk.ask(ask(f"noen{number}@muffe.example"))
    refused = desk.refused(ask("enda-en@muffe.example"))
    assert isinstance(refused, TooManySends)
    assert (refused.retry_after or 0) > 0
    desk.later(3601)
    desk.ask(ask())


def test_an_unknown_utility_is_refused(desk: Desk) -> None:
    nowhere = ask().model_copy(update={"utility": "atlantis"})
    assert isinstance(desk.refused(nowhere), UnknownUtility)


def test_reset_link_does_not_delay_or_invalidate_a_colleagues(desk: Desk, nora: Actor) -> None:
    desk.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    hers = linked(desk)
    desk.ask(ask(PER))
    sweep()
    for token in (hers, desk.link(PER)):
        desk.ask(ResetPassword(token=token, password=NEW))
    assert [told["email"] for told in desk.told("password_changed")] == [NORA, PER]
