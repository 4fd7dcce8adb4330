"""Sessions: validation, extension, listing, logout and choice of firm or utility."""

from __future__ import annotations

import os

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.tokens import TokenVerifier
from services.identity.contract.errors import (
    FirmNotFound,
    SessionEnded,
    SessionNotFound,
    UnknownUtility,
)
from services.identity.contract.operations.firms import ApproveFirm
from services.identity.contract.operations.people import EndIntroduction, GetMe, UpdateMe
from services.identity.contract.operations.sessions import (
    ActFor,
    CheckSession,
    EndSession,
    ListSessions,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.login.sweeps import expire_sessions
from services.identity.store import people
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, SYSTEM, TRAINING, Driver


@pytest.fixture
def opened(driver: Driver) -> OpenedSession:
    """The session of Nora, who belongs to an approved firm."""
    driver.firm()
    driver.person()
    return driver.log_in()


def check(opened: OpenedSession) -> CheckSession:
    return CheckSession(secret=opened.secret, portal="contractor")


def test_session_check_returns_a_token_for_the_person(
    driver: Driver, opened: OpenedSession
) -> None:
    checked = driver.request(check(opened))
    proven = TokenVerifier(os.environ["TOKEN_PUBLIC_KEYS"]).verify(checked.token)
    assert proven == checked.actor
    assert (proven.audience, proven.name, proven.utility) == ("contractor", "Nora Nordvik", BERGEN)
    assert (proven.firm_name, proven.firm_approved) == ("Muffe og Kran AS", True)
    assert proven.roles == {"firm_admin"}
    assert proven.professions == {"rorlegger"}
    assert proven.session_id == opened.session_id


def test_session_is_bound_to_its_portal(driver: Driver, opened: OpenedSession) -> None:
    wrong = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(driver.refused(wrong), SessionEnded)
    assert isinstance(
        driver.refused(CheckSession(secret="x" * 43, portal="contractor")), SessionEnded
    )


def test_a_check_moves_the_idle_limit_at_most_once_a_minute(
    driver: Driver, opened: OpenedSession
) -> None:
    first = driver.request(check(opened)).idle_until
    driver.later(30)
    assert driver.request(check(opened)).idle_until == first
    driver.later(31)
    assert driver.request(check(opened)).idle_until > first


def test_event_stream_does_not_keep_an_idle_session_alive(
    driver: Driver, opened: OpenedSession
) -> None:
    watching = check(opened).model_copy(update={"passive": True})
    driver.later(900)
    driver.request(watching)
    driver.later(901)
    assert isinstance(driver.refused(watching), SessionEnded)


def test_a_contractor_may_be_idle_for_30_minutes_and_stay_for_12_hours(
    driver: Driver, opened: OpenedSession
) -> None:
    for _ in range(12 * 3 - 1):
        driver.later(1200)
        driver.request(check(opened))
    driver.later(1201)
    assert isinstance(driver.refused(check(opened)), SessionEnded)


def test_staff_may_be_idle_for_15_minutes(driver: Driver) -> None:
    driver.person("saks@vann.example", orgnr=None, staff_roles=("caseworker",))
    opened = driver.log_in("saks@vann.example", portal="operator")
    assert driver.actor(opened, "operator").roles == {"caseworker"}
    driver.later(901)
    late = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(driver.refused(late), SessionEnded)


@pytest.mark.parametrize(
    ("roles", "stays"),
    [
        (("duty_officer",), True),
        (("duty_officer", "caseworker"), True),
        (("duty_officer", "approver"), False),
        (("duty_officer", "administrator"), False),
    ],
)
def test_duty_centre_session_lasts_a_whole_shift(
    driver: Driver, roles: tuple[str, ...], stays: bool
) -> None:
    driver.person("vakt@vann.example", orgnr=None, staff_roles=roles)
    opened = driver.log_in("vakt@vann.example", portal="operator")
    looking = CheckSession(secret=opened.secret, portal="operator", passive=True)
    driver.later(12 * 3600)
    if stays:
        driver.request(looking)
        driver.later(3601)
    assert isinstance(driver.refused(looking), SessionEnded)


def test_periodic_task_expires_sessions_and_publishes_once(
    driver: Driver, opened: OpenedSession
) -> None:

    with begin(SYSTEM) as work:
        assert expire_sessions(work) == 0
    driver.later(1801)
    for ended in (1, 0):
        with begin(SYSTEM) as work:
            assert expire_sessions(work) == ended
    [reported] = driver.published("session_ended")
    assert (reported["session_id"], reported["why"]) == (opened.session_id, "expired")


def test_logging_out_ends_the_session_everywhere(driver: Driver, opened: OpenedSession) -> None:
    actor = driver.actor(opened)
    driver.request(EndSession(), actor)
    assert isinstance(driver.refused(check(opened)), SessionEnded)
    assert isinstance(driver.refused(EndSession(), actor), SessionEnded)
    [reported] = driver.published("session_ended")
    assert reported["why"] == "logged_out"
    assert driver.count("ended_session") == 1


def test_ones_other_sessions_are_listed_and_can_be_ended(
    driver: Driver, opened: OpenedSession
) -> None:
    second = driver.log_in()
    actor = driver.actor(second)
    rows = driver.request(ListSessions(), actor).items
    assert [(row.session_id, row.current) for row in rows] == [
        (second.session_id, True),
        (opened.session_id, False),
    ]
    driver.request(EndSession(session_id=opened.session_id), actor)
    assert isinstance(driver.refused(check(opened)), SessionEnded)
    assert driver.published("session_ended")[0]["why"] == "ended_elsewhere"
    assert [row.session_id for row in driver.request(ListSessions(), actor).items] == [
        second.session_id
    ]


def test_user_cannot_end_another_users_session(driver: Driver, opened: OpenedSession) -> None:
    driver.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    per = driver.actor(driver.log_in("per@muffe.example", "+4799900002"))
    refusal = driver.refused(EndSession(session_id=opened.session_id), per)
    assert isinstance(refusal, SessionNotFound)
    assert [row.current for row in driver.request(ListSessions(), per).items] == [True]


def test_approval_shows_in_the_next_token(driver: Driver) -> None:
    driver.registered()
    opened = driver.log_in()
    actor = driver.actor(opened)
    assert not actor.firm_approved
    driver.request(ApproveFirm(firm_id=actor.firm_id), driver.registrar())
    assert driver.actor(opened).firm_approved


def test_member_of_several_firms_chooses_one(driver: Driver, opened: OpenedSession) -> None:
    actor = driver.actor(opened)
    other = driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person(orgnr=OTHER_ORGNR, firm_roles=("reader",))
    driver.person(utility=BERGEN)
    chosen = driver.request(ActFor(firm_id=other, utility=BERGEN), actor)
    assert chosen.firm_id == other
    choices = driver.request(CheckSession(secret=opened.secret, portal="contractor")).choices
    assert {each.firm_id for each in choices} == {actor.firm_id, other}
    assert driver.actor(opened).roles == {"reader"}
    elsewhere = ActFor(firm_id=other, utility=TRAINING)
    assert isinstance(driver.refused(elsewhere, actor), FirmNotFound)

    undecided = driver.log_in()
    assert (undecided.person.firm_id, undecided.person.utility) == ("", BERGEN)
    assert driver.actor(undecided).roles == frozenset()


def test_staff_choose_among_their_utilities(driver: Driver) -> None:
    driver.person("saks@vann.example", orgnr=None, staff_roles=("caseworker",))
    driver.person("saks@vann.example", orgnr=None, utility=TRAINING, staff_roles=("editor",))
    opened = driver.log_in("saks@vann.example", portal="operator")
    actor = driver.actor(opened, "operator")
    moved = driver.request(ActFor(firm_id="", utility=TRAINING), actor)
    assert moved.staff_roles == ["editor"]
    choices = driver.request(CheckSession(secret=opened.secret, portal="operator")).choices
    assert [each.utility for each in choices] == [BERGEN, TRAINING]
    assert driver.actor(opened, "operator").roles == {"editor"}
    nowhere = ActFor(firm_id="", utility="atlantis")
    assert isinstance(driver.refused(nowhere, actor), UnknownUtility)


def test_own_profile_is_read_and_updated(driver: Driver, opened: OpenedSession) -> None:
    actor = driver.actor(opened)
    seen = driver.request(GetMe(), actor)
    assert (seen.email, seen.mobile_hint, seen.language) == (NORA, "*** ** 001", "nb")
    changed = driver.request(UpdateMe(language="nn", name="Nora Nordvik Pump"), actor)
    assert (changed.language, changed.name) == ("nn", "Nora Nordvik Pump")
    published = driver.published("person_changed")
    assert published[-1]["language"] == "nn"
    driver.request(UpdateMe(language="nn"), actor)
    assert len(driver.published("person_changed")) == len(published)
    assert driver.actor(opened).language == "nn"


def test_removed_member_has_no_firm_or_roles(driver: Driver, opened: OpenedSession) -> None:
    actor: Actor = driver.actor(opened)
    with begin(SYSTEM) as work:
        people.remove_all_members(work.session, actor.firm_id, BERGEN)
    outsider = driver.actor(opened)
    assert (outsider.firm_id, outsider.firm_approved, outsider.roles) == ("", False, frozenset())


def test_introduction_is_shown_per_portal_until_seen(driver: Driver, opened: OpenedSession) -> None:
    assert driver.request(check(opened)).introduce
    nora = driver.request(check(opened)).actor
    for _ in range(2):
        driver.request(EndIntroduction(), nora)
    assert not driver.request(check(opened)).introduce
    with begin(nora) as work:
        assert people.get(work.session, nora.user_id).introduced == ["contractor"]


def test_an_inactive_accounts_session_is_refused_even_if_it_was_not_ended(driver, opened):
    with begin(SYSTEM) as work:
        people.lock(work.session, opened.person.person_id).active = False
    with pytest.raises(SessionEnded):
        driver.actor(opened)
