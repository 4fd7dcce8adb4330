"""Identity housekeeping: purging expired data, the canary check and parked events."""

from __future__ import annotations

from sqlalchemy import update

from services.chassis.db import inbox, parked_events
from services.chassis.db.tables import Inbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope, RoleMissing
from services.chassis.settings import settings
from services.identity.accounts.sweeps import erase_due
from services.identity.contract.operations.housekeeping import Canary, ListParked, ReplayParked
from services.identity.login.sweeps import expire_sessions
from tests.storage.identity.driver import SYSTEM, Driver
from tests.storage.identity.invited import invited, joining, token
from tests.storage.identity.provider import Provider

DAY = 24 * 3600


def staff(role: str) -> Actor:
    return Actor(audience="operator", user_id="s", utility="bergen", roles=frozenset({role}))


def erase() -> int:
    with begin(SYSTEM) as work:
        return erase_due(work)


def test_expired_codes_attempts_and_registrations_are_purged(driver: Driver) -> None:
    driver.register()
    driver.firm("312124718")
    driver.person(orgnr="312124718", email="per@kum.example", mobile="+4799900002", name="Per Pump")
    driver.begin_login("per@kum.example")
    assert erase() == 0
    driver.later(301)
    assert erase() == 2
    assert driver.count("one_time_code") == 0
    driver.later(600)
    erase()
    assert (driver.count("login_attempt"), driver.count("registration")) == (0, 1)
    driver.later(DAY)
    erase()
    assert (driver.count("registration"), driver.count("send")) == (0, 0)


def test_failure_counts_are_retained_90_days_and_sessions_30(driver: Driver) -> None:
    driver.firm()
    driver.person()
    driver.log_in()
    driver.later(30 * DAY)
    with begin(SYSTEM) as work:
        expire_sessions(work)
    erase()
    assert driver.count("login_session") == 1
    driver.later(DAY)
    erase()
    assert (driver.count("login_session"), driver.count("guard")) == (0, 2)
    driver.later(60 * DAY)
    erase()
    assert driver.count("guard") == 0


def test_sso_attempt_is_purged_an_hour_after_it_expires(driver: Driver, provider: Provider) -> None:
    provider.send()
    for minutes, kept in ((65, 1), (6, 0)):
        driver.later(minutes * 60)
        erase()
        assert driver.count("provider_login") == kept


def test_the_canary_answers(driver: Driver) -> None:
    assert driver.request(Canary()).service == "identity"


def test_administrator_lists_and_replays_parked_events(driver: Driver) -> None:
    administrator = staff("administrator")
    with begin(SYSTEM) as work:
        envelope = Envelope(
            id="e1",
            type="something.v1",
            source="cases",
            utility="bergen",
            aggregate="a",
            sequence=1,
            at=work.now,
            actor={},
            trace="",
            data={},
        )
        inbox.store(work.session, envelope, work.now)
        work.session.execute(update(Inbox).values(attempts=settings().inbox_attempts))
        assert inbox.note_failure(work.session, "e1", "ValueError", work.now)
    [parked] = driver.request(ListParked(), administrator).items
    assert parked.event_id == "e1"
    driver.request(ReplayParked(event_id="e1"), administrator)
    assert driver.request(ListParked(), administrator).items == []
    assert isinstance(
        driver.refused(ReplayParked(event_id="e1"), administrator), parked_events.NoSuchParkedEvent
    )


def test_other_roles_cannot_access_parked_events(driver: Driver) -> None:
    for request in (ListParked(), ReplayParked(event_id="e1")):
        assert isinstance(driver.refused(request, staff("caseworker")), RoleMissing)


def test_session_is_not_purged_before_its_end_is_published(driver: Driver, nora: Actor) -> None:
    driver.later(31 * DAY)
    erase()
    with begin(SYSTEM) as work:
        expire_sessions(work)
    assert [reported["session_id"] for reported in driver.published("session_ended")] == [
        nora.session_id
    ]


def test_an_expired_invitation_counts_as_purged_only_once(driver: Driver, nora: Actor) -> None:
    invited(driver, nora)
    driver.request(joining(token(driver)))
    driver.later(3 * DAY)
    assert erase() > 0
    assert erase() == 0
