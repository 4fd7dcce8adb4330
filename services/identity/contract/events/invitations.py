"""Invitation events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event
from services.identity.contract.types.enums import Language, Portal


class InvitationEvent(Event):
    aggregate_kind: ClassVar[str] = "invitation"
    aggregate_field: ClassVar[str] = "invitation_id"

    invitation_id: str


class InvitationSent(InvitationEvent):
    """An invitation must be emailed. Its token is encrypted for the notify service.

    `path` is the portal path, with a `{token}` placeholder. `place` is the name of the firm or
    utility.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"sealed_token", "email"})
    person_id: str
    firm_id: str
    """Empty for an invitation to the utility's staff."""
    place: str
    roles: list[str]
    inviter: str
    portal: Portal
    email: str
    path: str
    sealed_token: str
    expires_at: datetime
    language: Language


class InvitationWithdrawn(InvitationEvent):
    """An invitation was withdrawn, which invalidates its link."""

    audit_only: ClassVar[bool] = True


class InvitationAccepted(InvitationEvent):
    """An invitation was accepted."""

    audit_only: ClassVar[bool] = True
    person_id: str
