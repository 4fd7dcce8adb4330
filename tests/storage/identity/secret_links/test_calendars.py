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
from tests.storage.identity.desk import BERGEN, NORA, OTHER_ORGNR, SYSTEM, TRAINING, Desk

OLA, OLAS_MOBILE = "ola@muffe.example", "+4799900002"


def reads(desk: Desk, secret: str, portal: Portal = "contractor") -> bool:
    """Return whether the calendar URL with this secret is accepted."""
    try:
        desk.ask(CheckCalendarAddress(secret=secret, portal=portal))
    except CalendarAddressNotFound:
        return False
    return True


@pytest.fixture
def ola(desk: Desk, nora: Actor) -> Actor:
    """An applicant of Nora's firm, just logged in."""
    desk.person(OLA, mobile=OLAS_MOBILE, firm_roles=("applicant",), name="Ola Kobling")
    return desk.actor(desk.log_in(OLA, OLAS_MOBILE))


def test_secret_is_shown_once_and_grants_its_owners_read_access(desk: Desk, nora: Actor) -> None:
    made = desk.ask(MakeCalendarAddress(zone="sentrum"), nora)
    reader = desk.ask(CheckCalendarAddress(secret=made.secret, portal="contractor"))
    assert (reader.actor.user_id, reader.actor.firm_id) == (nora.user_id, nora.firm_id)
    assert reader.zone == "", "a firm has one calendar"
    (listed,) = desk.ask(ListCalendarAddresses(), nora).items
    assert (listed.address_id, listed.fetched_at is not None) == (made.address_id, True)
    with begin(SYSTEM) as work:
        rows = work.session.connection().exec_driver_sql(
            "SELECT calendar_address::text FROM calendar_address"
        )
        assert made.secret not in str(rows.all())
    assert not reads(desk, made.secret, "operator")
    assert not reads(desk, made.secret + "x")


def test_url_can_be_replaced_or_revoked(desk: Desk, nora: Actor) -> None:
    old = desk.ask(MakeCalendarAddress(), nora)
    new = desk.ask(MakeCalendarAddress(), nora)
    assert (reads(desk, old.secret), reads(desk, new.secret)) == (False, True)
    desk.ask(DropCalendarAddress(address_id=new.address_id), nora)
    assert not reads(desk, new.secret)
    again = desk.refused(DropCalendarAddress(address_id=new.address_id), nora)
    assert isinstance(again, CalendarAddressNotFound)
    assert len(desk.recorded("calendar_address_made")) == 2
    assert len(desk.recorded("calendar_address_dropped")) == 1


def test_user_cannot_see_or_revoke_another_users_url(desk: Desk, nora: Actor, ola: Actor) -> None:
    made = desk.ask(MakeCalendarAddress(), nora)
    for other in (ola, nora.model_copy(update={"utility": TRAINING})):
        assert desk.ask(ListCalendarAddresses(), other).items == []
        refusal = desk.refused(DropCalendarAddress(address_id=made.address_id), other)
        assert isinstance(refusal, CalendarAddressNotFound)
    assert reads(desk, made.secret)


def test_creating_a_url_requires_recent_step_up(desk: Desk, nora: Actor) -> None:
    desk.later(11 * 60)
    assert isinstance(desk.refused(MakeCalendarAddress(), nora), StepUpNeeded)


def test_url_is_revoked_on_leaving(desk: Desk, nora: Actor, ola: Actor) -> None:
    made = desk.ask(MakeCalendarAddress(), ola)
    assert reads(desk, made.secret)
    desk.ask(LeaveFirm(), desk.actor(desk.log_in(OLA, OLAS_MOBILE)))
    assert not reads(desk, made.secret)
    desk.person(OLA, mobile=OLAS_MOBILE, firm_roles=("applicant",), name="Ola Kobling")
    assert not reads(desk, made.secret), "also when one comes back"


def test_url_is_in_the_data_export_and_erased_with_the_account(desk: Desk, ola: Actor) -> None:
    made = desk.ask(MakeCalendarAddress(), ola)
    (told,) = desk.ask(ExportMe(), ola).calendars
    assert told.made_at == made.made_at
    desk.later(25 * 3600)
    desk.ask(EraseMe(), desk.actor(desk.log_in(OLA, OLAS_MOBILE)))
    assert not reads(desk, made.secret)
    assert desk.count("calendar_address") == 0


def test_staff_have_one_for_each_zone(desk: Desk) -> None:
    desk.person(
        "sonja@vann.example", orgnr=None, staff_roles=("zone_operator",), mobile=OLAS_MOBILE
    )
    sonja = desk.actor(desk.log_in("sonja@vann.example", OLAS_MOBILE, "operator"), "operator")
    every, centre = (desk.ask(MakeCalendarAddress(zone=zone), sonja) for zone in ("", "sentrum"))
    reader = desk.ask(CheckCalendarAddress(secret=centre.secret, portal="operator"))
    assert (reader.zone, reader.actor.roles) == ("sentrum", {"zone_operator"})
    assert reads(desk, every.secret, "operator")
    assert NORA not in str(desk.ask(ListCalendarAddresses(), sonja))
    without_a_firm = sonja.model_copy(update={"audience": "contractor"})
    assert desk.ask(ListCalendarAddresses(), without_a_firm).items == []


def test_leaving_a_firm_revokes_only_that_users_url_for_that_firm(
    desk: Desk, nora: Actor, ola: Actor
) -> None:
    other = desk.firm(OTHER_ORGNR)
    desk.person(OLA, orgnr=OTHER_ORGNR)
    there = ola.model_copy(update={"firm_id": other})
    made = [desk.ask(MakeCalendarAddress(), who) for who in (nora, ola, there)]
    assert [reads(desk, each.secret) for each in made] == [True, True, True]
    desk.ask(RemoveUser(person_id=ola.user_id), nora)
    assert [reads(desk, each.secret) for each in made] == [True, False, True]


def test_url_is_revoked_when_the_account_is_deactivated(desk: Desk, nora: Actor) -> None:
    made = desk.ask(MakeCalendarAddress(), nora)
    with begin(SYSTEM) as work:
        Account.lock(work, nora.user_id).deactivate(BERGEN)
    assert not reads(desk, made.secret)
