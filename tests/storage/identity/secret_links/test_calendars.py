"""Secret calendar feed URLs: private to their owner and revoked with the membership."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.errors import CalendarAddressNotFound, StepUpNeeded
from services.identity.contract.operations.calendars import (
    CheckCalendarAddress,
    DropCalendarAddress,
    ListCalendarAddresses,
    MakeCalendarAddress,
)
from services.identity.contract.operations.privacy import EraseMe, ExportMe
from services.identity.contract.operations.users import LeaveFirm, RemoveUser
from services.identity.contract.types.enums import Portal
from services.identity.people.account import Account
from services.identity.store import people
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, SYSTEM, TRAINING, Driver

OLA, OLAS_MOBILE = "ola@muffe.example", "+4799900002"


def reads(driver: Driver, secret: str, portal: Portal = "contractor") -> bool:
    """Return whether the calendar URL with this secret is accepted."""
    try:
        driver.request(CheckCalendarAddress(secret=secret, portal=portal))
    except CalendarAddressNotFound:
        return False
    return True


@pytest.fixture
def ola(driver: Driver, nora: Actor) -> Actor:
    """An applicant of Nora's firm, just logged in."""
    driver.person(OLA, mobile=OLAS_MOBILE, firm_roles=("applicant",), name="Ola Kobling")
    return driver.actor(driver.log_in(OLA, OLAS_MOBILE))


def test_secret_is_shown_once_and_grants_its_owners_read_access(
    driver: Driver, nora: Actor
) -> None:
    made = driver.request(MakeCalendarAddress(zone="sentrum"), nora)
    reader = driver.request(CheckCalendarAddress(secret=made.secret, portal="contractor"))
    assert (reader.actor.user_id, reader.actor.firm_id) == (nora.user_id, nora.firm_id)
    assert reader.zone == "", "a firm has one calendar"
    (listed,) = driver.request(ListCalendarAddresses(), nora).items
    assert (listed.address_id, listed.fetched_at is not None) == (made.address_id, True)
    with begin(SYSTEM) as work:
        rows = work.session.connection().exec_driver_sql(
            "SELECT calendar_address::text FROM calendar_address"
        )
        assert made.secret not in str(rows.all())
    assert not reads(driver, made.secret, "operator")
    assert not reads(driver, made.secret + "x")


def test_url_can_be_replaced_or_revoked(driver: Driver, nora: Actor) -> None:
    old = driver.request(MakeCalendarAddress(), nora)
    new = driver.request(MakeCalendarAddress(), nora)
    assert (reads(driver, old.secret), reads(driver, new.secret)) == (False, True)
    driver.request(DropCalendarAddress(address_id=new.address_id), nora)
    assert not reads(driver, new.secret)
    again = driver.refused(DropCalendarAddress(address_id=new.address_id), nora)
    assert isinstance(again, CalendarAddressNotFound)
    assert len(driver.recorded("calendar_address_made")) == 2
    assert len(driver.recorded("calendar_address_dropped")) == 1


def test_user_cannot_see_or_revoke_another_users_url(
    driver: Driver, nora: Actor, ola: Actor
) -> None:
    made = driver.request(MakeCalendarAddress(), nora)
    for other in (ola, nora.model_copy(update={"utility": TRAINING})):
        assert driver.request(ListCalendarAddresses(), other).items == []
        refusal = driver.refused(DropCalendarAddress(address_id=made.address_id), other)
        assert isinstance(refusal, CalendarAddressNotFound)
    assert reads(driver, made.secret)


def test_creating_a_url_requires_recent_step_up(driver: Driver, nora: Actor) -> None:
    driver.later(11 * 60)
    assert isinstance(driver.refused(MakeCalendarAddress(), nora), StepUpNeeded)


def test_url_is_revoked_on_leaving(driver: Driver, nora: Actor, ola: Actor) -> None:
    made = driver.request(MakeCalendarAddress(), ola)
    assert reads(driver, made.secret)
    driver.request(LeaveFirm(), driver.actor(driver.log_in(OLA, OLAS_MOBILE)))
    assert not reads(driver, made.secret)
    driver.person(OLA, mobile=OLAS_MOBILE, firm_roles=("applicant",), name="Ola Kobling")
    assert not reads(driver, made.secret), "also when one comes back"


def test_url_is_in_the_data_export_and_erased_with_the_account(driver: Driver, ola: Actor) -> None:
    made = driver.request(MakeCalendarAddress(), ola)
    (reported,) = driver.request(ExportMe(), ola).calendars
    assert reported.made_at == made.made_at
    driver.later(25 * 3600)
    driver.request(EraseMe(), driver.actor(driver.log_in(OLA, OLAS_MOBILE)))
    assert not reads(driver, made.secret)
    assert driver.count("calendar_address") == 0


def test_staff_have_one_for_each_zone(driver: Driver) -> None:
    driver.person(
        "sonja@vann.example", orgnr=None, staff_roles=("zone_operator",), mobile=OLAS_MOBILE
    )
    sonja = driver.actor(driver.log_in("sonja@vann.example", OLAS_MOBILE, "operator"), "operator")
    every, centre = (
        driver.request(MakeCalendarAddress(zone=zone), sonja) for zone in ("", "sentrum")
    )
    reader = driver.request(CheckCalendarAddress(secret=centre.secret, portal="operator"))
    assert (reader.zone, reader.actor.roles) == ("sentrum", {"zone_operator"})
    assert reads(driver, every.secret, "operator")
    assert NORA not in str(driver.request(ListCalendarAddresses(), sonja))
    without_a_firm = sonja.model_copy(update={"audience": "contractor"})
    assert driver.request(ListCalendarAddresses(), without_a_firm).items == []


def test_leaving_a_firm_revokes_only_that_users_url_for_that_firm(
    driver: Driver, nora: Actor, ola: Actor
) -> None:
    other = driver.firm(OTHER_ORGNR)
    driver.person(OLA, orgnr=OTHER_ORGNR)
    there = ola.model_copy(update={"firm_id": other})
    made = [driver.request(MakeCalendarAddress(), who) for who in (nora, ola, there)]
    assert [reads(driver, each.secret) for each in made] == [True, True, True]
    driver.request(RemoveUser(person_id=ola.user_id), nora)
    assert [reads(driver, each.secret) for each in made] == [True, False, True]


def test_url_is_revoked_when_the_account_is_deactivated(driver: Driver, nora: Actor) -> None:
    made = driver.request(MakeCalendarAddress(), nora)
    with begin(SYSTEM) as work:
        Account.lock(work, nora.user_id).deactivate(BERGEN)
    assert not reads(driver, made.secret)


def test_last_fetch_is_updated_once_an_hour(driver: Driver, nora: Actor) -> None:
    secret = driver.request(MakeCalendarAddress(), nora).secret
    fetched = []
    for minutes in (0, 59, 2):
        driver.later(minutes * 60)
        assert reads(driver, secret)
        fetched.append(driver.request(ListCalendarAddresses(), nora).items[0].fetched_at)
    assert fetched[0] == fetched[1] < fetched[2]


@pytest.mark.parametrize("lost", ["account", "membership"])
def test_an_unrevoked_url_is_refused_if_its_owner_has_lost_access(driver, nora, lost):
    secret = driver.request(MakeCalendarAddress(), nora).secret
    with begin(SYSTEM) as work:
        if lost == "account":
            people.lock(work.session, nora.user_id).active = False
        else:
            people.firms_of(work.session, nora.user_id)[0].membership.locked_at = work.now
    assert not reads(driver, secret)
