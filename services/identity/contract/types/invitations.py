"""Invitation types."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message
from services.identity.contract.types.enums import FirmRole, Language, Portal, StaffRole
from services.identity.contract.types.users import AccountWarning

InvitationState = Literal["open", "undelivered", "accepted", "withdrawn", "expired"]
"""State of an invitation. `undelivered` means that the email bounced."""


class InvitationRow(Message):
    """An invitation as shown to the inviter.

    It does not reveal whether the address has an account.
    """

    invitation_id: str
    email: str
    roles: list[FirmRole | StaffRole]
    firm_id: str
    firm_name: str
    invited_by: str
    sent_at: datetime
    expires_at: datetime
    state: InvitationState
    warnings: list[AccountWarning]


class InvitationPage(Message):
    """A page of invitations, newest first."""

    items: list[InvitationRow]
    next: str | None


class OpenInvitation(Message):
    """An invitation as shown to the recipient of its link."""

    email: str
    place: str
    """Name of the firm, or of the utility for a staff invitation."""
    utility: str
    portal: Portal
    roles: list[FirmRole | StaffRole]
    invited_by: str
    expires_at: datetime
    has_account: bool
    """Whether the address has an account, whose owner must log in to accept."""
    hint: str
    """The masked mobile number that a code was sent to; empty if none has been sent."""
    language: Language = "nb"


class JoiningStep(Message):
    """Confirmation that an SMS code was sent to a new invitee."""

    hint: str
    resend_after: int
    warnings: list[AccountWarning]


class Joined(Message):
    """The result of accepting an invitation. `place` is the name of the firm or utility joined."""

    portal: Portal
    place: str
    firm_id: str
    utility: str


class JoinedWithoutFactor(Message):
    """A new account, and the login in which its owner must enrol an authenticator app."""

    joined: Joined
    attempt: str
    proof: str
