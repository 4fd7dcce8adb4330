"""A firm at two utilities has separate members, qualifications and name at each."""

from __future__ import annotations

import pytest

from services.chassis import clock
from services.chassis.messages import Actor
from services.identity.contract.errors import InvitationNotFound, LastAdministrator
from services.identity.contract.operations.calendars import (
    ListCalendarAddresses,
    MakeCalendarAddress,
)
from services.identity.contract.operations.firms import GetFirm
from services.identity.contract.operations.invitations import (
    InviteStaff,
    ListInvitations,
    WithdrawInvitation,
)
from services.identity.contract.operations.qualifications import (
    ListQualifications,
    StateQualification,
    VerifyQualification,
)
from services.identity.contract.operations.trail import ListTrail
from services.identity.contract.operations.users import LeaveFirm, RemoveUser
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, TRAINING, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE, invited


@pytest.fixture
def per(driver: Driver, nora: Actor) -> Actor:
    """The administrator of Nora's firm at the other utility, who has just logged in."""
    assert driver.firm(utility=TRAINING, firm={"name": "Muffe Øving"}) == nora.firm_id
    driver.person(PER, mobile=PERS_MOBILE, utility=TRAINING, name="Per Pump")
    return driver.actor(driver.log_in(PER, PERS_MOBILE))


def people_of(driver: Driver, firm_id: str, utility: str) -> list[str]:
    view = driver.request(GetFirm(firm_id=firm_id), driver.registrar(utility))
    return [person.email for person in view.people]


def test_each_utility_knows_the_firm_by_its_own_people_and_name(driver: Driver, per: Actor) -> None:
    for utility, email, name in (
        (BERGEN, NORA, "Muffe og Kran AS"),
        (TRAINING, PER, "Muffe Øving"),
    ):
        assert people_of(driver, per.firm_id, utility) == [email]
        auditor = driver.registrar(utility).model_copy(update={"roles": frozenset({"auditor"})})
        [chain] = driver.request(ListTrail(chain=f"firm:{per.firm_id}"), auditor).chains
        assert chain.name == name


@pytest.mark.usefixtures("per")
def test_administrator_at_another_utility_does_not_count(driver: Driver, nora: Actor) -> None:
    assert isinstance(driver.refused(LeaveFirm(), nora), LastAdministrator)


def test_member_at_another_utility_can_be_invited_but_cannot_administer(
    driver: Driver, nora: Actor, per: Actor
) -> None:
    row = invited(driver, nora)
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert isinstance(driver.refused(withdraw, per), InvitationNotFound)
    assert driver.request(ListInvitations(), per).items == []
    assert [each.state for each in driver.request(ListInvitations(), nora).items] == ["open"]


def test_an_invitation_here_replaces_none_elsewhere(
    driver: Driver, nora: Actor, per: Actor
) -> None:
    for administrator in (per, nora):
        invited(driver, administrator, "ny@muffe.example")
    assert [each.state for each in driver.request(ListInvitations(), per).items] == ["open"]


def test_staff_of_another_utility_are_invited_like_anybody(driver: Driver) -> None:
    driver.person(PER, mobile=PERS_MOBILE, orgnr=None, utility=TRAINING, staff_roles=("editor",))
    driver.person("sjef@vann.example", orgnr=None, staff_roles=("administrator",), name="Siri Sjef")
    siri = driver.actor(driver.log_in("sjef@vann.example", portal="operator"), "operator")
    assert driver.request(InviteStaff(email=PER, roles=["editor"]), siri).state == "open"


def test_qualification_counts_only_where_it_was_verified(
    driver: Driver, nora: Actor, per: Actor
) -> None:
    proof = StateQualification(type="sentral_godkjenning", number="SG1", issued_on=clock.today())
    stated = driver.request(proof, nora)
    driver.request(
        VerifyQualification(qualification_id=stated.qualification_id), driver.registrar()
    )
    assert driver.request(ListQualifications(), per).items == []
    assert driver.actor(driver.log_in()).qualifications == {"sentral_godkjenning"}
    assert driver.actor(driver.log_in(PER, PERS_MOBILE)).qualifications == frozenset()


def test_removal_leaves_calendar_and_invitations_at_another_utility(
    driver: Driver, nora: Actor, per: Actor
) -> None:
    made = driver.request(MakeCalendarAddress(), per)
    invited(driver, per, "ny@muffe.example")
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    driver.request(RemoveUser(person_id=per.user_id), nora)
    again = driver.actor(driver.log_in(PER, PERS_MOBILE))
    [kept] = driver.request(ListCalendarAddresses(), again).items
    assert kept.address_id == made.address_id
    assert [each.state for each in driver.request(ListInvitations(), again).items] == ["open"]


def test_registering_at_a_second_utility_keeps_members_at_the_first(
    driver: Driver, nora: Actor
) -> None:
    driver.registered(utility=TRAINING, admin={"email": PER, "mobile": PERS_MOBILE})
    assert people_of(driver, nora.firm_id, BERGEN) == [NORA]


def test_registering_a_firm_keeps_other_firms_members(driver: Driver, nora: Actor) -> None:
    driver.registered(orgnr=OTHER_ORGNR, admin={"email": PER, "mobile": PERS_MOBILE})
    assert people_of(driver, nora.firm_id, BERGEN) == [NORA]
