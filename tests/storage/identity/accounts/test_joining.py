"""Accepting an invitation: single use, only by the invitee, and never a login by itself."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.identity.accounts.sweeps import erase_due
from services.identity.contract.errors import (
    AccountExists,
    InvitationForAnother,
    LinkExpired,
    LoginExpired,
    TooManySends,
    WeakPassword,
    WrongCode,
)
from services.identity.contract.operations.calendars import MakeCalendarAddress
from services.identity.contract.operations.invitations import (
    AcceptInvitation,
    ConfirmJoining,
    InviteStaff,
    ListInvitations,
    OpenInvitationLink,
    ResendInvitation,
    ResendJoiningCode,
    WithdrawInvitation,
)
from services.identity.contract.operations.login import BeginMobileEnrolment, CompleteFactor
from services.identity.contract.operations.users import RemoveUser
from tests.storage.identity.desk import NORA, OTHER_ORGNR, PASSWORD, SYSTEM, Desk
from tests.storage.identity.invited import HOURS, PER, PERS_MOBILE, invited, joining, token


def test_new_user_joins_after_verifying_a_mobile_number(desk: Desk, nora: Actor) -> None:
    row = invited(desk, nora)
    assert (row.state, row.roles, row.invited_by) == ("open", ["applicant"], "Nora Nordvik")
    [sent] = desk.told("invitation_sent")
    assert (sent["portal"], sent["place"]) == ("contractor", "Muffe og Kran AS")

    seen = desk.ask(OpenInvitationLink(token=token(desk)))
    assert (seen.email, seen.place, seen.has_account) == (PER, "Muffe og Kran AS", False)
    step = desk.ask(joining(token(desk)))
    assert (step.hint, step.warnings) == ("*** ** 002", [])
    assert desk.count("person") == 1

    with begin(SYSTEM) as work:
        erase_due(work)
    joined = desk.ask(ConfirmJoining(token=token(desk), code=desk.code(PERS_MOBILE)))
    assert (joined.portal, joined.firm_id) == ("contractor", nora.firm_id)
    assert desk.actor(desk.log_in(PER, PERS_MOBILE)).roles == {"applicant"}
    [told] = [t for t in desk.told("standing_changed") if t["email"] == PER]
    assert (told["what"], told["roles"]) == ("joined", ["applicant"])
    [row] = desk.ask(ListInvitations(), nora).items
    assert row.state == "accepted"
    [entry] = desk.recorded("invitation_accepted.v1")
    assert (entry["invitation_id"], entry["person_id"]) == (row.invitation_id, told["person_id"])


def test_a_link_works_once(desk: Desk, nora: Actor) -> None:
    invited(desk, nora)
    secret = token(desk)
    desk.ask(joining(secret))
    desk.ask(ConfirmJoining(token=secret, code=desk.code(PERS_MOBILE)))
    for request in (OpenInvitationLink(token=secret), joining(secret)):
        assert isinstance(desk.refused(request), LinkExpired)
    per = desk.actor(desk.log_in(PER, PERS_MOBILE))
    assert isinstance(desk.refused(AcceptInvitation(token=secret), per), LinkExpired)


def test_the_link_alone_enrols_nothing(desk: Desk, nora: Actor) -> None:
    invited(desk, nora)
    secret = token(desk)
    for request in (ConfirmJoining(token=secret, code="123456"), ResendJoiningCode(token=secret)):
        assert isinstance(desk.refused(request), LinkExpired)
    desk.ask(joining(secret))
    wrong = ConfirmJoining(token=secret, code=desk.other_than(desk.code(PERS_MOBILE)))
    assert isinstance(desk.refused(wrong), WrongCode)
    assert desk.count("person") == 1


def test_existing_account_keeps_its_credentials_and_accepts_after_login(
    desk: Desk, nora: Actor
) -> None:
    desk.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    desk.person(PER, mobile=PERS_MOBILE, orgnr=OTHER_ORGNR, name="Per Pump")
    row = invited(desk, nora)
    secret = token(desk)
    assert desk.ask(OpenInvitationLink(token=secret)).has_account
    stolen = joining(secret, mobile="+4799900077", password="et helt annet passord")
    assert isinstance(desk.refused(stolen), AccountExists)
    assert [code["mobile"] for code in desk.told("code_issued")] == ["+4799900001"]

    assert isinstance(desk.refused(AcceptInvitation(token=secret), nora), InvitationForAnother)
    opened = desk.log_in(PER, PERS_MOBILE)
    desk.ask(AcceptInvitation(token=secret), desk.actor(opened))
    again = desk.log_in(PER, PERS_MOBILE)
    assert {firm.name for firm in again.person.firms} == {"Kumlokket AS", "Muffe og Kran AS"}
    late = desk.refused(WithdrawInvitation(invitation_id=row.invitation_id), nora)
    assert late.facts == {"state": "accepted"}


def test_account_without_membership_can_log_in_when_invited(desk: Desk, nora: Actor) -> None:
    per = desk.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    desk.ask(RemoveUser(person_id=per), nora)
    invited(desk, nora, "ny@muffe.example")
    with pytest.raises(Exception, match="WrongLogin"):
        desk.begin_login(PER)
    invited(desk, nora)
    with pytest.raises(Exception, match="WrongLogin"):
        desk.begin_login(PER, portal="operator")
    per_himself = desk.actor(desk.log_in(PER, PERS_MOBILE))
    assert (per_himself.firm_id, per_himself.roles) == ("", frozenset())
    assert isinstance(desk.refused(MakeCalendarAddress(), per_himself), RoleMissing)
    desk.ask(AcceptInvitation(token=token(desk)), per_himself)
    assert desk.actor(desk.log_in(PER, PERS_MOBILE)).roles == {"applicant"}


def test_login_fails_if_its_invitation_is_withdrawn_meanwhile(desk: Desk, nora: Actor) -> None:
    per = desk.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    desk.ask(RemoveUser(person_id=per), nora)
    row = invited(desk, nora)
    attempt = desk.begin_login(PER).attempt
    desk.ask(WithdrawInvitation(invitation_id=row.invitation_id), nora)
    late = CompleteFactor(attempt=attempt, method="sms", code=desk.code(PERS_MOBILE))
    assert isinstance(desk.refused(late), LoginExpired)
    assert [entry["person_id"] for entry in desk.recorded("session_opened.v1")] == [nora.user_id]


def test_account_created_during_joining_is_not_overwritten(desk: Desk, nora: Actor) -> None:
    invited(desk, nora)
    desk.ask(joining(token(desk)))
    desk.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    desk.person(PER, mobile="+4799900003", orgnr=OTHER_ORGNR, name="Per Pump")
    late = ConfirmJoining(token=token(desk), code=desk.code(PERS_MOBILE))
    assert isinstance(desk.refused(late), AccountExists)
    assert (desk.count("person"), desk.count("membership")) == (2, 2)


def test_a_weak_password_is_refused(desk: Desk, nora: Actor) -> None:
    invited(desk, nora)
    assert isinstance(desk.refused(joining(token(desk), password="Passord1234")), WeakPassword)


def test_code_can_be_resent_after_a_minute(desk: Desk, nora: Actor) -> None:
    invited(desk, nora)
    desk.ask(joining(token(desk)))
    again = ResendJoiningCode(token=token(desk))
    assert isinstance(desk.refused(again), TooManySends)
    desk.later(61)
    desk.ask(again)
    purposes = [code["purpose"] for code in desk.told("code_issued")]
    assert purposes == ["login", "invitation", "invitation"]


def test_partial_sign_up_data_is_erased_when_the_invitation_expires(
    desk: Desk, nora: Actor
) -> None:
    row = invited(desk, nora)
    desk.ask(joining(token(desk)))
    desk.later(49 * HOURS)
    with begin(SYSTEM) as work:
        erase_due(work)
    again = ResendInvitation(invitation_id=row.invitation_id)
    desk.ask(again, nora)
    assert desk.ask(OpenInvitationLink(token=token(desk))).hint == ""


def test_a_contractor_invited_as_staff_enters_the_operator_portal_to_accept(
    desk: Desk, nora: Actor
) -> None:
    desk.person("sjef@vann.example", orgnr=None, staff_roles=("administrator",), name="Siri Sjef")
    siri = desk.actor(desk.log_in("sjef@vann.example", portal="operator"), "operator")
    desk.ask(InviteStaff(email=NORA, roles=["zone_operator"]), siri)
    desk.later(700)
    entered = desk.actor(desk.log_in(portal="operator"), "operator")
    assert entered.roles == frozenset()
    desk.ask(AcceptInvitation(token=token(desk, NORA)), entered)
    desk.later(700)
    assert desk.actor(desk.log_in(portal="operator"), "operator").roles == {"zone_operator"}


def test_a_stolen_password_gains_nothing_by_an_invitation(desk: Desk, nora: Actor) -> None:
    """Neither the password nor the invitation link alone opens a session or enrols a mobile."""
    per = desk.person(PER, mobile=PERS_MOBILE, firm_roles=("reader",), name="Per Pump")
    desk.ask(RemoveUser(person_id=per), nora)
    invited(desk, nora)
    secret, thiefs_mobile = token(desk), "+4799900077"
    codes = len(desk.told("code_issued"))

    with_the_link = joining(secret, mobile=thiefs_mobile, password=PASSWORD)
    assert isinstance(desk.refused(with_the_link), AccountExists)
    for request in (ResendJoiningCode(token=secret), ConfirmJoining(token=secret, code="123456")):
        assert isinstance(desk.refused(request), LinkExpired)
    assert len(desk.told("code_issued")) == codes

    with_the_password = desk.begin_login(PER)
    assert with_the_password.next == "factor"
    enrol = BeginMobileEnrolment(
        attempt=with_the_password.attempt, mobile=thiefs_mobile, proof=secret
    )
    assert isinstance(desk.refused(enrol), LoginExpired)
    assert {code["mobile"] for code in desk.told("code_issued")} == {"+4799900001", PERS_MOBILE}


def test_mobile_enrolment_needs_the_login_link_not_the_invitation_link(
    desk: Desk, nora: Actor
) -> None:
    per = desk.person(PER, mobile=None, firm_roles=("reader",), name="Per Pump")
    desk.ask(RemoveUser(person_id=per), nora)
    invited(desk, nora)
    attempt = desk.begin_login(PER).attempt
    with_the_invitation = BeginMobileEnrolment(
        attempt=attempt, mobile=PERS_MOBILE, proof=token(desk)
    )
    assert isinstance(desk.refused(with_the_invitation), LinkExpired)
    desk.ask(BeginMobileEnrolment(attempt=attempt, mobile=PERS_MOBILE, proof=desk.link(PER)))
