"""A user's view of their own sessions, devices and security events."""

from __future__ import annotations

from services.chassis.db import cursors
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.errors import SessionEnded
from services.identity.contract.operations.factors import MakeRecoveryCodes
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.sessions import (
    CheckSession,
    EndEverySession,
    ListSecurityEvents,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.login.store import devices
from tests.storage.identity.desk import BERGEN, NORA, SYSTEM, Desk


def logged_in(desk: Desk, known_as: str = "") -> OpenedSession:
    caller = Caller(device="Chrome, Windows", known_as=known_as)
    attempt = desk.begin_login().attempt
    request = CompleteFactor(attempt=attempt, method="sms", code=desk.code(), caller=caller)
    return desk.ask(request)


def tags(desk: Desk, actor: Actor) -> list[str]:
    return [event.tag for event in desk.ask(ListSecurityEvents(limit=100), actor).items]


def test_events_are_listed_newest_first(desk: Desk, nora: Actor) -> None:
    wrong = BeginLogin(email=NORA, password="feil-passord", portal="contractor", utility=BERGEN)
    desk.refused(wrong)
    desk.ask(MakeRecoveryCodes(), nora)
    desk.ask(BeginMobileChange(mobile="+4799900044"), nora)
    desk.ask(ConfirmMobileChange(code=desk.code("+4799900044")), nora)
    assert tags(desk, nora) == [
        "mobile_changed",
        "recovery_codes_made",
        "login_refused",
        "logged_in",
    ]


def test_events_are_paginated(desk: Desk, nora: Actor) -> None:
    for _ in range(4):
        desk.ask(MakeRecoveryCodes(), nora)
    seen: list[str] = []
    cursor = ""
    while True:
        page = desk.ask(ListSecurityEvents(limit=2, cursor=cursor), nora)
        seen += [event.event_id for event in page.items]
        if page.next is None:
            break
        cursor = page.next
    assert len(seen) == len(set(seen)) == 5
    made_up = ListSecurityEvents(cursor=cursors.write(page.items[0].at, "tull"))
    assert [event.event_id for event in desk.ask(made_up, nora).items] == seen
    assert desk.ask(ListSecurityEvents(limit=5), nora).next is None


def test_users_see_only_their_own_events(desk: Desk, nora: Actor) -> None:
    desk.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    per = desk.actor(desk.log_in("per@muffe.example", "+4799900002"))
    assert tags(desk, per) == ["logged_in"]


def test_only_a_new_device_triggers_a_notification(desk: Desk, nora: Actor) -> None:
    assert desk.told("device_seen") == []
    first = logged_in(desk)
    [told] = desk.told("device_seen")
    assert (told["email"], told["device"]) == (NORA, "Chrome, Windows")
    again = logged_in(desk, known_as=first.known_as)
    assert again.known_as == first.known_as
    assert len(desk.told("device_seen")) == 1
    assert "device_seen" in tags(desk, nora)


def test_another_users_device_counts_as_new(desk: Desk, nora: Actor) -> None:
    first = logged_in(desk)
    desk.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    desk.log_in("per@muffe.example", "+4799900002")
    attempt = desk.begin_login("per@muffe.example").attempt
    caller = Caller(device="Chrome, Windows", known_as=first.known_as)
    code = desk.code("+4799900002")
    desk.ask(CompleteFactor(attempt=attempt, method="sms", code=code, caller=caller))
    assert desk.told("device_seen")[-1]["email"] == "per@muffe.example"


def test_device_unseen_for_400_days_is_purged(desk: Desk, nora: Actor) -> None:
    for days, forgotten in ((399, 0), (2, 1)):
        desk.later(days * 24 * 3600)
        with begin(SYSTEM) as work:
            assert devices.purge_expired(work.session, work.now) == forgotten


def test_signing_out_everywhere_ends_every_session(desk: Desk, nora: Actor) -> None:
    other = logged_in(desk)
    desk.ask(EndEverySession(), nora)
    gone = CheckSession(secret=other.secret, portal="contractor")
    assert isinstance(desk.refused(gone), SessionEnded)
    assert {told["why"] for told in desk.told("session_ended")} == {
        "logged_out",
        "ended_elsewhere",
    }
