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
from tests.storage.identity.desk import BERGEN, NORA, OTHER_ORGNR, TRAINING, Desk
from tests.storage.identity.invited import HOURS, PER, PERS_MOBILE, invited, joining, token


def withdrawn(desk: Desk) -> list[str]:
    """Return the ids of the invitations that the audit log records as withdrawn."""
    return [entry["invitation_id"] for entry in desk.recorded("invitation_withdrawn.v1")]


def test_known_and_unknown_addresses_get_the_same_response(desk: Desk, nora: Actor) -> None:
    desk.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    desk.person(PER, mobile=PERS_MOBILE, orgnr=OTHER_ORGNR, name="Per Pump")
    known, unknown = invited(desk, nora), invited(desk, nora, "ukjent@muffe.example")
    own = {"invitation_id", "email", "sent_at", "expires_at"}
    assert known.model_dump(exclude=own) == unknown.model_dump(exclude=own)
    first, second = desk.told("invitation_sent")
    assert first.keys() == second.keys()


def test_link_expires_after_48_hours_and_can_be_resent(desk: Desk, nora: Actor) -> None:
    row = invited(desk, nora)
    old = token(desk)
    again = ResendInvitation(invitation_id=row.invitation_id)
    assert isinstance(desk.refused(again, nora), TooManySends)
    desk.later(48 * HOURS)
    assert isinstance(desk.refused(OpenInvitationLink(token=old)), LinkExpired)
    assert desk.ask(ListInvitations(), nora).items[0].state == "expired"
    assert desk.ask(again, nora).state == "open"
    assert isinstance(desk.refused(OpenInvitationLink(token=old)), LinkExpired)
    assert desk.ask(OpenInvitationLink(token=token(desk))).email == PER


def test_invitation_can_be_withdrawn(desk: Desk, nora: Actor) -> None:
    invited(desk, nora, "ny@muffe.example")
    row = invited(desk, nora)
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert desk.ask(withdraw, nora).state == "withdrawn"
    assert isinstance(desk.refused(OpenInvitationLink(token=token(desk))), LinkExpired)
    refused = desk.refused(withdraw, nora)
    assert isinstance(refused, InvitationNotOpen)
    assert refused.facts == {"state": "withdrawn"}
    assert withdrawn(desk) == [row.invitation_id]


def test_bounced_invitation_is_marked_until_it_is_resent(desk: Desk, nora: Actor) -> None:
    invited(desk, nora, "ny@muffe.example")
    row = invited(desk, nora)
    bounced = AddressBounced(delivery_id="d", email=PER.upper(), at=clock.now())
    for utility, state in ((TRAINING, "open"), (BERGEN, "undelivered")):
        with begin(Actor.system("identity", utility)) as work:
            on_address_bounced(bounced, work)
        states = {each.email: each.state for each in desk.ask(ListInvitations(), nora).items}
        assert states == {PER: state, "ny@muffe.example": "open"}
    desk.later(61)
    assert desk.ask(ResendInvitation(invitation_id=row.invitation_id), nora).state == "open"


def test_a_second_invitation_replaces_the_first(desk: Desk, nora: Actor) -> None:
    row = invited(desk, nora)
    first = token(desk)
    invited(desk, nora, roles=["reader"])
    assert isinstance(desk.refused(OpenInvitationLink(token=first)), LinkExpired)
    assert desk.ask(OpenInvitationLink(token=token(desk))).roles == ["reader"]
    assert withdrawn(desk) == [row.invitation_id]


def test_existing_member_cannot_be_invited(desk: Desk, nora: Actor) -> None:
    again = InviteUser(email=NORA.upper(), roles=["reader"])
    assert isinstance(desk.refused(again, nora), AlreadyMember)
    assert invited(desk, nora).state == "open"


def test_only_administrators_invite_and_only_to_their_own_firm(desk: Desk, nora: Actor) -> None:
    desk.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")
    per = desk.actor(desk.log_in(PER, PERS_MOBILE))
    asked = InviteUser(email="ny@muffe.example", roles=["reader"])
    assert isinstance(desk.refused(asked, per), RoleMissing)
    assert isinstance(desk.refused(ListInvitations(), per), RoleMissing)

    row = invited(desk, nora, "ny@muffe.example")
    desk.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    desk.person("kari@kum.example", mobile="+4799900003", orgnr=OTHER_ORGNR, name="Kari Kum")
    kari = desk.actor(desk.log_in("kari@kum.example", "+4799900003"))
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert isinstance(desk.refused(withdraw, kari), InvitationNotFound)
    assert isinstance(desk.refused(withdraw, per), RoleMissing)
    assert desk.ask(ListInvitations(), kari).items == []


def test_unapproved_firm_cannot_send_invitations(desk: Desk) -> None:
    desk.registered()
    nora = desk.actor(desk.log_in())
    asked = InviteUser(email=PER, roles=["reader"])
    assert isinstance(desk.refused(asked, nora), NotApprovedYet)
    assert desk.told("invitation_sent") == []
    desk.ask(ApproveFirm(firm_id=nora.firm_id), desk.registrar())
    assert desk.ask(asked, nora).state == "open"


def test_rejected_firm_cannot_gain_members(desk: Desk) -> None:
    """Utility staff sent the invitation while the firm was awaiting approval."""
    desk.registered()
    registrar = desk.stepped_up_registrar()
    firm_id = desk.actor(desk.log_in()).firm_id
    invited(desk, registrar, firm_id=firm_id)
    desk.ask(RejectFirm(firm_id=firm_id, reason="Ikke i registeret"), desk.registrar())
    asked = InviteUser(email="ny@muffe.example", roles=["reader"], firm_id=firm_id)
    assert isinstance(desk.refused(asked, registrar), FirmNotOpen)
    desk.ask(joining(token(desk)))
    late = ConfirmJoining(token=token(desk), code=desk.code(PERS_MOBILE))
    assert isinstance(desk.refused(late), FirmNotOpen)


def test_removing_a_user_withdraws_their_open_invitations(desk: Desk, nora: Actor) -> None:
    desk.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = desk.actor(desk.log_in(PER, PERS_MOBILE))
    row = invited(desk, per, "ny@muffe.example")
    desk.ask(ChangeUserRoles(person_id=per.user_id, roles=["firm_admin", "applicant"]), nora)
    assert withdrawn(desk) == [], "he still administers"
    desk.ask(RemoveUser(person_id=per.user_id), nora)
    link = OpenInvitationLink(token=token(desk, "ny@muffe.example"))
    assert isinstance(desk.refused(link), LinkExpired)
    assert withdrawn(desk) == [row.invitation_id]


def test_invitations_are_rate_limited_per_recipient_and_firm(desk: Desk, nora: Actor) -> None:
    for _ in range(3):
        invited(desk, nora)
    same = InviteUser(email=PER, roles=["reader"])
    assert isinstance(desk.refused(same, nora), TooManySends)
    for number in range(47):
        invited(desk, nora, f"ny{number}@muffe.example")
    other = InviteUser(email="en.til@muffe.example", roles=["reader"])
    assert isinstance(desk.refused(other, nora), TooManySends)


def test_shared_mailbox_and_mobile_in_use_produce_warnings(desk: Desk, nora: Actor) -> None:
    assert invited(desk, nora, "firmapost@muffe.example").warnings == ["shared_mailbox"]
    invited(desk, nora)
    step = desk.ask(joining(token(desk), mobile="+4799900001"))
    assert step.warnings == ["mobile_in_use"]


def test_staff_are_invited_by_an_administrator(desk: Desk) -> None:
    desk.person("sjef@vann.example", orgnr=None, staff_roles=("administrator",), name="Siri Sjef")
    siri = desk.actor(desk.log_in("sjef@vann.example", portal="operator"), "operator")
    asked = InviteStaff(email="ny@vann.example", roles=["caseworker", "editor"])
    assert isinstance(desk.refused(asked, desk.registrar()), RoleMissing)
    row = desk.ask(asked, siri)
    assert (row.firm_id, row.firm_name) == ("", "Bergen Vann")
    withdraw = WithdrawInvitation(invitation_id=row.invitation_id)
    assert isinstance(desk.refused(withdraw, desk.registrar()), RoleMissing)
    secret = token(desk, "ny@vann.example")
    desk.ask(joining(secret, name="Nils Ny"))
    joined = desk.ask(ConfirmJoining(token=secret, code=desk.code(PERS_MOBILE)))
    assert joined.portal == "operator"
    opened = desk.log_in("ny@vann.example", PERS_MOBILE, portal="operator")
    assert desk.actor(opened, "operator").roles == {"caseworker", "editor"}
    again = InviteStaff(email="ny@vann.example", roles=["editor"])
    assert isinstance(desk.refused(again, siri), AlreadyMember)
    assert isinstance(desk.refused(ListInvitations(), desk.registrar()), RoleMissing)
    elsewhere = siri.model_copy(update={"utility": TRAINING})
    assert desk.ask(ListInvitations(), elsewhere).items == []
    assert desk.ask(InviteStaff(email=PER, roles=["editor"]), siri).state == "open"
    invited(desk, desk.stepped_up_registrar(), "til@muffe.example", firm_id=desk.firm())
    assert {each.email for each in desk.ask(ListInvitations(), siri).items} == {
        "ny@vann.example",
        PER,
    }


def test_the_utility_invites_an_administrator_to_a_firm(desk: Desk, nora: Actor) -> None:
    desk.person("rita@vann.example", orgnr=None, staff_roles=("firm_registrar",), name="Rita R")
    desk.later(700)
    rita = desk.actor(desk.log_in("rita@vann.example", portal="operator"), "operator")
    asked = InviteUser(email=PER, roles=["firm_admin"], firm_id=nora.firm_id)
    row = desk.ask(asked, rita)
    assert row.firm_name == "Muffe og Kran AS"
    listed = desk.ask(ListInvitations(firm_id=nora.firm_id), desk.registrar()).items
    assert [each.email for each in listed] == [PER]
    foreign = desk.registrar(TRAINING)
    assert desk.refused(asked, foreign).code == "FirmNotFound"


def test_inviting_requires_recent_step_up(desk: Desk, nora: Actor) -> None:
    desk.later(601)
    asked = InviteUser(email=PER, roles=["reader"])
    assert isinstance(desk.refused(asked, nora), StepUpNeeded)
