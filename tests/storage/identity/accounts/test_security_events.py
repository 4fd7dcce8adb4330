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
from tests.storage.identity.driver import BERGEN, NORA, SYSTEM, Driver


def logged_in(driver: Driver, known_as: str = "") -> OpenedSession:
    caller = Caller(device="Chrome, Windows", known_as=known_as)
    attempt = driver.begin_login().attempt
    request = CompleteFactor(attempt=attempt, method="sms", code=driver.code(), caller=caller)
    return driver.request(request)


def tags(driver: Driver, actor: Actor) -> list[str]:
    return [event.tag for event in driver.request(ListSecurityEvents(limit=100), actor).items]


def test_events_are_listed_newest_first(driver: Driver, nora: Actor) -> None:
    wrong = BeginLogin(email=NORA, password="feil-passord", portal="contractor", utility=BERGEN)
    driver.refused(wrong)
    driver.request(MakeRecoveryCodes(), nora)
    driver.request(BeginMobileChange(mobile="+4799900044"), nora)
    driver.request(ConfirmMobileChange(code=driver.code("+4799900044")), nora)
    assert tags(driver, nora) == [
        "mobile_changed",
        "recovery_codes_made",
        "login_refused",
        "logged_in",
    ]


def test_events_are_paginated(driver: Driver, nora: Actor) -> None:
    for _ in range(4):
        driver.request(MakeRecoveryCodes(), nora)
    seen: list[str] = []
    cursor = ""
    while True:
        page = driver.request(ListSecurityEvents(limit=2, cursor=cursor), nora)
        seen += [event.event_id for event in page.items]
        if page.next is None:
            break
        cursor = page.next
    assert len(seen) == len(set(seen)) == 5
    made_up = ListSecurityEvents(cursor=cursors.write(page.items[0].at, "tull"))
    assert [event.event_id for event in driver.request(made_up, nora).items] == seen
    assert driver.request(ListSecurityEvents(limit=5), nora).next is None


def test_users_see_only_their_own_events(driver: Driver, nora: Actor) -> None:
    driver.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    per = driver.actor(driver.log_in("per@muffe.example", "+4799900002"))
    assert tags(driver, per) == ["logged_in"]


def test_only_a_new_device_triggers_a_notification(driver: Driver, nora: Actor) -> None:
    assert driver.published("device_seen") == []
    first = logged_in(driver)
    [reported] = driver.published("device_seen")
    assert (reported["email"], reported["device"]) == (NORA, "Chrome, Windows")
    again = logged_in(driver, known_as=first.known_as)
    assert again.known_as == first.known_as
    assert len(driver.published("device_seen")) == 1
    assert "device_seen" in tags(driver, nora)


def test_another_users_device_counts_as_new(driver: Driver, nora: Actor) -> None:
    first = logged_in(driver)
    driver.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    driver.log_in("per@muffe.example", "+4799900002")
    attempt = driver.begin_login("per@muffe.example").attempt
    caller = Caller(device="Chrome, Windows", known_as=first.known_as)
    code = driver.code("+4799900002")
    driver.request(CompleteFactor(attempt=attempt, method="sms", code=code, caller=caller))
    assert driver.published("device_seen")[-1]["email"] == "per@muffe.example"


def test_device_unseen_for_400_days_is_purged(driver: Driver, nora: Actor) -> None:
    for days, forgotten in ((399, 0), (2, 1)):
        driver.later(days * 24 * 3600)
        with begin(SYSTEM) as work:
            assert devices.purge_expired(work.session, work.now) == forgotten


def test_signing_out_everywhere_ends_every_session(driver: Driver, nora: Actor) -> None:
    other = logged_in(driver)
    driver.request(EndEverySession(), nora)
    gone = CheckSession(secret=other.secret, portal="contractor")
    assert isinstance(driver.refused(gone), SessionEnded)
    assert {reported["why"] for reported in driver.published("session_ended")} == {
        "logged_out",
        "ended_elsewhere",
    }
