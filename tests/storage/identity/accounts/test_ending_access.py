"""Whatever takes away a person's access ends every kind of it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from sqlalchemy import select

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Refusal, Request
from services.identity.contract.operations.api_keys import CheckApiKey, CreateApiKey
from services.identity.contract.operations.calendars import (
    CheckCalendarAddress,
    MakeCalendarAddress,
)
from services.identity.contract.operations.passwords import AskPasswordReset, ResetPassword
from services.identity.contract.operations.practice import EnterPractice, OpenPractice
from services.identity.contract.operations.privacy import EraseMe
from services.identity.contract.operations.sessions import CheckSession, EndEverySession
from services.identity.contract.operations.users import (
    EndRememberedSessions,
    LeaveFirm,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.login.sweeps import send_reset_links
from services.identity.model.people import Person
from services.identity.practice.sweeps import erase_ended_practices
from tests.storage.identity.driver import BERGEN, SYSTEM, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

Checks = dict[str, Request[Any]]


def grant_everything(driver: Driver) -> tuple[Actor, Checks]:
    """Return Per, and a request that uses each kind of access that he has."""
    driver.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")
    login = driver.log_in(PER, PERS_MOBILE)
    per = driver.actor(login)
    practice = driver.request(EnterPractice(ticket=driver.request(OpenPractice(), per).ticket))
    player = driver.actor(practice)
    real, practised = (driver.request(MakeCalendarAddress(), who).secret for who in (per, player))
    key = driver.request(CreateApiKey(name="Prøve", scopes=["cases:read"]), player)
    checks: Checks = {
        "session": CheckSession(secret=login.secret, portal="contractor"),
        "calendar": CheckCalendarAddress(secret=real, portal="contractor"),
        "practice session": CheckSession(secret=practice.secret, portal="contractor"),
        "practice calendar": CheckCalendarAddress(secret=practised, portal="contractor"),
        "practice key": CheckApiKey(secret=key.secret),
    }
    assert accepted(driver, checks) == set(checks)
    checks["practice ticket"] = EnterPractice(ticket=driver.request(OpenPractice(), per).ticket)
    return per, checks


def accepted(driver: Driver, checks: Checks) -> set[str]:
    found = set(checks)
    for name, request in checks.items():
        try:
            driver.request(request)
        except Refusal:
            found.remove(name)
    return found


def lose_phone(driver: Driver, per: Actor, nora: Actor) -> None:
    driver.request(
        ReleasePhone(person_id=per.user_id, checked="Møtte opp og viste førerkort"), nora
    )


def reset_password(driver: Driver, *_: Actor) -> None:
    driver.request(AskPasswordReset(email=PER, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        send_reset_links(work)
    driver.request(ResetPassword(token=driver.link(PER), password="kumlokk-og-rist-88"))


def lock_and_unlock(driver: Driver, per: Actor, nora: Actor) -> None:
    driver.request(LockUser(person_id=per.user_id), nora)
    driver.request(UnlockUser(person_id=per.user_id), nora)


def remove(driver: Driver, per: Actor, nora: Actor) -> None:
    driver.request(RemoveUser(person_id=per.user_id), nora)


def leave(driver: Driver, per: Actor, _: Actor) -> None:
    driver.request(LeaveFirm(), per)


def erase(driver: Driver, per: Actor, _: Actor) -> None:
    driver.request(EraseMe(), per)


@pytest.mark.parametrize("end", [lose_phone, reset_password, lock_and_unlock, remove, leave, erase])
def test_all_access_ends(
    driver: Driver, nora: Actor, end: Callable[[Driver, Actor, Actor], None]
) -> None:
    per, checks = grant_everything(driver)
    noras = driver.request(EnterPractice(ticket=driver.request(OpenPractice(), nora).ticket))
    checks["another user's practice"] = CheckSession(secret=noras.secret, portal="contractor")
    end(driver, per, nora)
    assert accepted(driver, checks) == {"another user's practice"}


def test_logging_out_everywhere_includes_practice(driver: Driver, nora: Actor) -> None:
    per, checks = grant_everything(driver)
    driver.request(EndEverySession(), per)
    assert accepted(driver, checks) == {"calendar"}


def test_logging_out_remembered_phones_includes_practice(driver: Driver, nora: Actor) -> None:
    per, checks = grant_everything(driver)
    driver.request(EndRememberedSessions(person_id=per.user_id), nora)
    assert accepted(driver, checks) == {"session", "calendar"}


def test_erasure_removes_the_name_from_every_practice(driver: Driver, nora: Actor) -> None:
    per, _ = grant_everything(driver)
    driver.request(OpenPractice(afresh=True), per)
    driver.request(EraseMe(), per)
    assert len(driver.published("person_erased")) == 3
    driver.later(3601)
    with begin(SYSTEM) as work:
        assert per.name not in work.session.scalars(select(Person.name)).all()
        assert erase_ended_practices(work) == 1


def test_service_token_says_how_long_the_step_up_lasts(driver: Driver, nora: Actor) -> None:
    login = driver.log_in()
    for wait, is_recent in ((9 * 60, True), (2 * 60, False)):
        driver.later(wait)
        until = driver.actor(login).stepped_up_until
        assert until
        assert (until > clock.now()) == is_recent
