"""Requests for sending, withdrawing and accepting invitations."""

from __future__ import annotations

from typing import ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Email, Nothing, Query, firm, staff
from services.chassis.norway import Mobile
from services.identity.contract.operations.origin import Caller
from services.identity.contract.roles import FIRM_MANAGERS
from services.identity.contract.types.enums import Language, Name, NewPassword, SecretText
from services.identity.contract.types.invitations import (
    InvitationPage,
    InvitationRow,
    Joined,
    JoinedWithoutFactor,
    JoiningStep,
    OpenInvitation,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.users import FirmRoles, StaffRoles


class InviteUser(Command[InvitationRow]):
    """Send a 48-hour invitation to a firm, replacing any open invitation to the same address.

    The response does not reveal whether the address has an account. Raises AlreadyMember,
    NotApprovedYet, FirmNotOpen, TooManySends.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    step_up = "any_factor"

    email: Email
    roles: FirmRoles
    language: Language = "nb"
    firm_id: str = ""
    """The firm to invite to, when the caller is staff."""


class InviteStaff(Command[InvitationRow]):
    """Send a 48-hour invitation to the utility's staff.

    Otherwise as `InviteUser`.
    """

    access = staff("administrator")
    step_up = "any_factor"

    email: Email
    roles: StaffRoles
    language: Language = "nb"


class ListInvitations(Query[InvitationPage]):
    """List the invitations of the caller's firm.

    Staff get those of `firm_id`, or staff invitations if it is empty.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)

    firm_id: str = ""
    cursor: str = ""
    limit: int = Field(default=25, ge=1, le=100)


class WithdrawInvitation(Command[InvitationRow]):
    """Withdraw an invitation, invalidating its link.

    Raises InvitationNotFound, InvitationNotOpen.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)

    invitation_id: str


class ResendInvitation(Command[InvitationRow]):
    """Send a new 48-hour invitation link, invalidating the previous one.

    Raises InvitationNotFound, InvitationNotOpen, TooManySends.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)

    invitation_id: str


class OpenInvitationLink(Query[OpenInvitation]):
    """Return the invitation for an emailed token (public). Raises LinkExpired."""

    access = PUBLIC

    token: SecretText
    caller: Caller = Caller()


class AcceptInvitation(Command[Joined]):
    """Accept an invitation as the owner of the invited address, after a two-factor login.

    Raises LinkExpired, InvitationForAnother.
    """

    access = firm() | staff()

    token: SecretText


class BeginJoining(Command[JoiningStep]):
    """Submit a new invitee's details and send an SMS code; no account is created yet (public).

    Raises LinkExpired, AccountExists, WeakPassword, TooManySends.
    """

    access = PUBLIC
    heavy: ClassVar[bool] = True
    token: SecretText
    name: Name
    mobile: Mobile
    password: NewPassword
    language: Language = "nb"
    caller: Caller = Caller()


class ResendJoiningCode(Command[Nothing]):
    """Send a new SMS code to the invitee's mobile (public). Raises LinkExpired, TooManySends."""

    access = PUBLIC

    token: SecretText
    caller: Caller = Caller()


class ConfirmJoining(Command[Joined]):
    """Verify the SMS code, create the account and accept the invitation (public).

    Raises LinkExpired, AccountExists, WrongCode, CodeExpired, TooManyTries.
    """

    access = PUBLIC

    token: SecretText
    code: SecretText


class ConfirmJoiningAndLogIn(Command[OpenedSession]):
    """Do as `ConfirmJoining`, and open a session: the invitee has just given both factors."""

    access = PUBLIC
    secret_reply: ClassVar[bool] = True

    token: SecretText
    code: SecretText
    caller: Caller = Caller()


class JoinWithoutMobile(Command[JoinedWithoutFactor]):
    """Create an invitee's account, with an authenticator app to be set up instead of SMS.

    Raises LinkExpired, AccountExists, WeakPassword.
    """

    access = PUBLIC
    heavy: ClassVar[bool] = True
    secret_reply: ClassVar[bool] = True

    token: SecretText
    name: Name
    password: NewPassword
    language: Language = "nb"
