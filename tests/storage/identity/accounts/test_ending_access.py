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
from tests.storage.identity.desk import BERGEN, SYSTEM, Desk
from tests.storage.identity.invited import PER, PERS_MOBILE

Checks = dict[str, Request[Any]]


def grant_everything(desk: Desk) -> tuple[Actor, Checks]:
    """Return Per, and a request that uses each kind of access that he has."""
    desk.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")
    login = desk.log_in(PER, PERS_MOBILE)
    per = desk.actor(login)
    practice = desk.ask(EnterPractice(ticket=desk.ask(OpenPractice(), per).ticket))
    player = desk.actor(practice)
    real, practised = (desk.ask(MakeCalendarAddress(), who).secret for who in (per, player))
    key = desk.ask(CreateApiKey(name="Prøve", scopes=["cases:read"]), player)
    checks: Checks = {
        "session": CheckSession(secret=login.secret, portal="contractor"),
        "calendar": CheckCalendarAddress(secret=real, portal="contractor"),
        "practice session": CheckSession(secret=practice.secret, portal="contractor"),
        "practice calendar": CheckCalendarAddress(secret=practised, portal="contractor"),
        "practice key": CheckApiKey(secret=key.secret),
    }
    assert accepted(desk, checks) == set(checks)
    checks["practice ticket"] = EnterPractice(ticket=desk.ask(OpenPractice(), per).ticket)
    return per, checks


def accepted(desk: Desk, checks: Checks) -> set[str]:
    found = set(checks)
    for name, request in checks.items():
        try:
            desk.ask(request)
        except Refusal:
            found.remove(name)
    return found


def lose_phone(desk: Desk, per: Actor, nora: Actor) -> None:
    desk.ask(ReleasePhone(person_id=per.user_id, checked="Møtte opp og viste førerkort"), nora)


def reset_password(desk: Desk, *_: Actor) -> None:
    desk.ask(AskPasswordReset(email=PER, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        send_reset_links(work)
    desk.ask(ResetPassword(token=desk.link(PER), password="kumlokk-og-rist-88"))


def lock_and_unlock(desk: Desk, per: Actor, nora: Actor) -> None:
    desk.ask(LockUser(person_id=per.user_id), nora)
    desk.ask(UnlockUser(person_id=per.user_id), nora)


def remove(desk: Desk, per: Actor, nora: Actor) -> None:
    desk.ask(RemoveUser(person_id=per.user_id), nora)


def leave(desk: Desk, per: Actor, _: Actor) -> None:
    desk.ask(LeaveFirm(), per)


def erase(desk: Desk, per: Actor, _: Actor) -> None:
    desk.ask(EraseMe(), per)


@pytest.mark.parametrize("end", [lose_phone, reset_password, lock_and_unlock, remove, leave, erase])
def test_all_access_ends(
    desk: Desk, nora: Actor, end: Callable[[Desk, Actor, Actor], None]
) -> None:
    per, checks = grant_everything(desk)
    noras = desk.ask(EnterPractice(ticket=desk.ask(OpenPractice(), nora).ticket))
    checks["another user's practice"] = CheckSession(secret=noras.secret, portal="contractor")
    end(desk, per, nora)
    assert accepted(desk, checks) == {"another user's practice"}


def test_logging_out_everywhere_includes_practice(desk: Desk, nora: Actor) -> None:
    per, checks = grant_everything(desk)
    desk.ask(EndEverySession(), per)
    assert accepted(desk, checks) == {"calendar"}


def test_logging_out_remembered_phones_includes_practice(desk: Desk, nora: Actor) -> None:
    per, checks = grant_everything(desk)
    desk.ask(EndRememberedSessions(person_id=per.user_id), nora)
    assert accepted(desk, checks) == {"session", "calendar"}


def test_erasure_removes_the_name_from_every_practice(desk: Desk, nora: Actor) -> None:
    per, _ = grant_everything(desk)
    desk.ask(OpenPractice(afresh=True), per)
    desk.ask(EraseMe(), per)
    assert len(desk.told("person_erased")) == 3
    desk.later(3601)
    with begin(SYSTEM) as work:
        assert per.name not in work.session.scalars(select(Person.name)).all()
        assert erase_ended_practices(work) == 1


def test_service_token_says_how_long_the_step_up_lasts(desk: Desk, nora: Actor) -> None:
    login = desk.log_in()
    for wait, is_recent in ((9 * 60, True), (2 * 60, False)):
        desk.later(wait)
        until = desk.actor(login).stepped_up_until
        assert until
        assert (until > clock.now()) == is_recent
