"""Invitations: who may invite whom, and when an invitation expires."""

from __future__ import annotations

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.identity.accounts.reactions import on_address_bounced
from services.identity.contract.errors import (
    AlreadyMember,
    FirmNotOpen,
    InvitationNotFound,
    InvitationNotOpen,
    LinkExpired,
    NotApprovedYet,
    StepUpNeeded,
    TooManySends,
)
from services.identity.contract.operations.firms import ApproveFirm, RejectFirm
from services.identity.contract.operations.invitations import (
    ConfirmJoining,
    InviteStaff,
    InviteUser,
    ListInvitations,
    OpenInvitationLink,
    ResendInvitation,
    WithdrawInvitation,
)
from services.identity.contract.operations.users import ChangeUserRoles, RemoveUser
from services.notify.contract.events.contacts import AddressBounced
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, TRAINING, Driver
from tests.storage.identity.invited import HOURS, PER, PERS_MOBILE, invited, joining, token


def withdrawn(driver: Driver) -> list[str]:
    """Return the ids of the invitations that the audit log records as withdrawn."""
    return [entry["invitation_id"] for entry in driver.recorded("invitation_withdrawn.v1")]


def test_known_and_unknown_addresses_get_the_same_response(driver: Driver, nora: Actor) -> None:
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person(PER, mobile=PERS_MOBILE, orgnr=OTHER_ORGNR, name="Per Pump")
    known, unknown = invited(driver, nora), invited(driver, nora, "ukjent@muffe.example")
    own = {"invitation_id", "email", "sent_at", "expires_at"}
    assert known.model_dump(exclude=own) == unknown.model_dump(exclude=own)
    first, second = driver.published("invitation_sent")
    assert first.keys() == second.keys()


def test_link_expires_after_48_hours_and_can_be_resent(driver: Driver, nora: Actor) -> None:
    row = invited(driver, nora)
    old = token(driver)
    again = ResendInvitation(invitation_id=row.invitation_id)
    assert isinstance(driver.refused(again, nora), TooManySends)
    driver.later(48 * HOURS)
    assert isinstance(driver.refused(OpenInvitationLink(token=old)), LinkExpired)
    assert driver.request(ListInvitations(), nora).items[0].state == "expired"
    assert driver.request(again, nora).state == "open"
    assert isinstance(driver.refused(OpenInvitationLink(token=old)), LinkExpired)
    assert driver.request(OpenInvitationLink(token=token(driver))).email == PER


def test_invitation_can_be_withdrawn(driver: Driver, nora: Actor) -> None:
    invited(driver, nora, "ny@muffe.example")
    row = invited(driver, nora)
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert driver.request(withdraw, nora).state == "withdrawn"
    assert isinstance(driver.refused(OpenInvitationLink(token=token(driver))), LinkExpired)
    refused = driver.refused(withdraw, nora)
    assert isinstance(refused, InvitationNotOpen)
    assert refused.facts == {"state": "withdrawn"}
    assert withdrawn(driver) == [row.invitation_id]


def test_bounced_invitation_is_marked_until_it_is_resent(driver: Driver, nora: Actor) -> None:
    invited(driver, nora, "ny@muffe.example")
    row = invited(driver, nora)
    bounced = AddressBounced(delivery_id="d", email=PER.upper(), at=clock.now())
    for utility, state in ((TRAINING, "open"), (BERGEN, "undelivered")):
        with begin(Actor.system("identity", utility)) as work:
            on_address_bounced(bounced, work)
        states = {each.email: each.state for each in driver.request(ListInvitations(), nora).items}
        assert states == {PER: state, "ny@muffe.example": "open"}
    driver.later(61)
    assert driver.request(ResendInvitation(invitation_id=row.invitation_id), nora).state == "open"


def test_a_second_invitation_replaces_the_first(driver: Driver, nora: Actor) -> None:
    row = invited(driver, nora)
    first = token(driver)
    invited(driver, nora, roles=["reader"])
    assert isinstance(driver.refused(OpenInvitationLink(token=first)), LinkExpired)
    assert driver.request(OpenInvitationLink(token=token(driver))).roles == ["reader"]
    assert withdrawn(driver) == [row.invitation_id]


def test_existing_member_cannot_be_invited(driver: Driver, nora: Actor) -> None:
    again = InviteUser(email=NORA.upper(), roles=["reader"])
    assert isinstance(driver.refused(again, nora), AlreadyMember)
    assert invited(driver, nora).state == "open"


def test_only_administrators_invite_and_only_to_their_own_firm(driver: Driver, nora: Actor) -> None:
    driver.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")
    per = driver.actor(driver.log_in(PER, PERS_MOBILE))
    requested = InviteUser(email="ny@muffe.example", roles=["reader"])
    assert isinstance(driver.refused(requested, per), RoleMissing)
    assert isinstance(driver.refused(ListInvitations(), per), RoleMissing)

    row = invited(driver, nora, "ny@muffe.example")
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person("kari@kum.example", mobile="+4799900003", orgnr=OTHER_ORGNR, name="Kari Kum")
    kari = driver.actor(driver.log_in("kari@kum.example", "+4799900003"))
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert isinstance(driver.refused(withdraw, kari), InvitationNotFound)
    assert isinstance(driver.refused(withdraw, per), RoleMissing)
    assert driver.request(ListInvitations(), kari).items == []


def test_unapproved_firm_cannot_send_invitations(driver: Driver) -> None:
    driver.registered()
    nora = driver.actor(driver.log_in())
    requested = InviteUser(email=PER, roles=["reader"])
    assert isinstance(driver.refused(requested, nora), NotApprovedYet)
    assert driver.published("invitation_sent") == []
    driver.request(ApproveFirm(firm_id=nora.firm_id), driver.registrar())
    assert driver.request(requested, nora).state == "open"


def test_rejected_firm_cannot_gain_members(driver: Driver) -> None:
    """Utility staff sent the invitation while the firm was awaiting approval."""
    driver.registered()
    registrar = driver.stepped_up_registrar()
    firm_id = driver.actor(driver.log_in()).firm_id
    invited(driver, registrar, firm_id=firm_id)
    driver.request(RejectFirm(firm_id=firm_id, reason="Ikke i registeret"), driver.registrar())
    requested = InviteUser(email="ny@muffe.example", roles=["reader"], firm_id=firm_id)
    assert isinstance(driver.refused(requested, registrar), FirmNotOpen)
    driver.request(joining(token(driver)))
    late = ConfirmJoining(token=token(driver), code=driver.code(PERS_MOBILE))
    assert isinstance(driver.refused(late), FirmNotOpen)


def test_removing_a_user_withdraws_their_open_invitations(driver: Driver, nora: Actor) -> None:
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = driver.actor(driver.log_in(PER, PERS_MOBILE))
    row = invited(driver, per, "ny@muffe.example")
    driver.request(ChangeUserRoles(person_id=per.user_id, roles=["firm_admin", "applicant"]), nora)
    assert withdrawn(driver) == [], "he still administers"
    driver.request(RemoveUser(person_id=per.user_id), nora)
    link = OpenInvitationLink(token=token(driver, "ny@muffe.example"))
    assert isinstance(driver.refused(link), LinkExpired)
    assert withdrawn(driver) == [row.invitation_id]


def test_invitations_are_rate_limited_per_recipient_and_firm(driver: Driver, nora: Actor) -> None:
    for _ in range(3):
        invited(driver, nora)
    same = InviteUser(email=PER, roles=["reader"])
    assert isinstance(driver.refused(same, nora), TooManySends)
    for number in range(47):
        invited(driver, nora, f"ny{number}@muffe.example")
    other = InviteUser(email="en.til@muffe.example", roles=["reader"])
    assert isinstance(driver.refused(other, nora), TooManySends)


def test_shared_mailbox_and_mobile_in_use_produce_warnings(driver: Driver, nora: Actor) -> None:
    assert invited(driver, nora, "firmapost@muffe.example").warnings == ["shared_mailbox"]
    invited(driver, nora)
    step = driver.request(joining(token(driver), mobile="+4799900001"))
    assert step.warnings == ["mobile_in_use"]


def test_staff_are_invited_by_an_administrator(driver: Driver) -> None:
    driver.person("sjef@vann.example", orgnr=None, staff_roles=("administrator",), name="Siri Sjef")
    siri = driver.actor(driver.log_in("sjef@vann.example", portal="operator"), "operator")
    requested = InviteStaff(email="ny@vann.example", roles=["caseworker", "editor"])
    assert isinstance(driver.refused(requested, driver.registrar()), RoleMissing)
    row = driver.request(requested, siri)
    assert (row.firm_id, row.firm_name) == ("", "Bergen Vann")
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert isinstance(driver.refused(withdraw, driver.registrar()), RoleMissing)
    secret = token(driver, "ny@vann.example")
    driver.request(joining(secret, name="Nils Ny"))
    joined = driver.request(ConfirmJoining(token=secret, code=driver.code(PERS_MOBILE)))
    assert joined.portal == "operator"
    opened = driver.log_in("ny@vann.example", PERS_MOBILE, portal="operator")
    assert driver.actor(opened, "operator").roles == {"caseworker", "editor"}
    again = InviteStaff(email="ny@vann.example", roles=["editor"])
    assert isinstance(driver.refused(again, siri), AlreadyMember)
    assert isinstance(driver.refused(ListInvitations(), driver.registrar()), RoleMissing)
    elsewhere = siri.model_copy(update={"utility": TRAINING})
    assert driver.request(ListInvitations(), elsewhere).items == []
    assert driver.request(InviteStaff(email=PER, roles=["editor"]), siri).state == "open"
    invited(driver, driver.stepped_up_registrar(), "til@muffe.example", firm_id=driver.firm())
    assert {each.email for each in driver.request(ListInvitations(), siri).items} == {
        "ny@vann.example",
        PER,
    }


def test_the_utility_invites_an_administrator_to_a_firm(driver: Driver, nora: Actor) -> None:
    driver.person("rita@vann.example", orgnr=None, staff_roles=("firm_registrar",), name="Rita R")
    driver.later(700)
    rita = driver.actor(driver.log_in("rita@vann.example", portal="operator"), "operator")
    requested = InviteUser(email=PER, roles=["firm_admin"], firm_id=nora.firm_id)
    row = driver.request(requested, rita)
    assert row.firm_name == "Muffe og Kran AS"
    listed = driver.request(ListInvitations(firm_id=nora.firm_id), driver.registrar()).items
    assert [each.email for each in listed] == [PER]
    foreign = rita.model_copy(update={"utility": TRAINING})
    assert driver.refused(requested, foreign).code == "FirmNotFound"


def test_inviting_requires_recent_step_up(driver: Driver, nora: Actor) -> None:
    driver.later(601)
    requested = InviteUser(email=PER, roles=["reader"])
    assert isinstance(driver.refused(requested, nora), StepUpNeeded)


def test_each_invitation_is_on_one_page(driver: Driver, nora: Actor) -> None:
    for email in (PER, "ny@muffe.example"):
        invited(driver, nora, email)
    first = driver.request(ListInvitations(limit=1), nora)
    second = driver.request(ListInvitations(limit=1, cursor=first.next), nora)
    assert [row.email for row in (*first.items, *second.items)] == ["ny@muffe.example", PER]
