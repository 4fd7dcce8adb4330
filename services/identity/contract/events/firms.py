"""Firm events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.chassis.messages import Event
from services.identity.contract.events.aggregates import FirmEvent
from services.identity.contract.types.enums import FirmStatus, Language
from services.identity.contract.types.firms import FirmEmails
from services.identity.contract.types.trades import Profession

FirmLinkPurpose = Literal["address", "confirmation"]


class FirmRegistered(FirmEvent):
    """A firm verified its administrator's mobile number and email address, and awaits approval."""

    municipality: str
    professions: list[str]
    emails: FirmEmails
    language: Language


class FirmApproved(FirmEvent):
    """The utility approved a firm."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"note"})
    professions: list[str]
    emails: FirmEmails
    language: Language
    note: str = ""
    administrators: list[str] = []
    """The administrators who registered the firm, who are also notified."""


class FirmRejected(FirmEvent):
    """The utility rejected a firm's registration."""

    emails: FirmEmails
    language: Language
    reason: str
    administrators: list[str] = []
    """The administrators who registered the firm, who are also notified."""


class FirmChanged(FirmEvent):
    """A firm's name, contact details, professions or status changed."""

    status: FirmStatus
    professions: list[str]
    emails: FirmEmails
    language: Language | None = None


class FirmSuspended(FirmEvent):
    """The utility suspended a firm, which can still read but cannot submit."""

    emails: FirmEmails
    language: Language
    reason: str


class SuspensionLifted(FirmEvent):
    """A firm's suspension was lifted, so it can submit again."""

    emails: FirmEmails
    language: Language


class FirmNameAsked(FirmEvent):
    """An approved firm requested a new name, which is queued for the registrar."""

    audit_only: ClassVar[bool] = True
    wanted: str


class FirmNameDecided(FirmEvent):
    """The registrar approved or refused a name change. `name` is the firm's resulting name."""

    wanted: str
    state: Literal["approved", "refused"]
    reason: str
    emails: FirmEmails
    language: Language


class FirmProfessionsAsked(FirmEvent):
    """An approved firm requested a new profession, which is queued for the registrar."""

    audit_only: ClassVar[bool] = True
    wanted: list[Profession]


class FirmProfessionsDecided(FirmEvent):
    """The registrar approved or refused a change of professions.

    `wanted` is the full requested list.
    """

    wanted: list[Profession]
    state: Literal["approved", "refused"]
    reason: str
    emails: FirmEmails
    language: Language


class FirmLinkIssued(Event):
    """A link must be emailed to a firm's address. Its token is encrypted for the notify service."""

    aggregate_kind: ClassVar[str] = "firm"
    aggregate_field: ClassVar[str] = "firm_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"sealed_token", "email"})

    firm_id: str
    purpose: FirmLinkPurpose
    email: str
    path: str
    """Path in the contractor portal, with a `{token}` placeholder."""
    sealed_token: str
    expires_at: datetime
    language: Language
    firm_name: str


class FirmAddressReplaced(Event):
    """One of a firm's addresses was replaced. The former address, `email`, is notified."""

    aggregate_kind: ClassVar[str] = "firm"
    aggregate_field: ClassVar[str] = "firm_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "new_email"})

    firm_id: str
    firm_name: str
    email: str
    new_email: str
    language: Language


class FirmMerged(FirmEvent):
    """A firm was merged into the firm `into` at this utility.

    Its users, rights and open cases move to that firm. `emails` are the surviving firm's addresses.
    """

    into: str
    into_orgnr: str
    into_name: str
    emails: FirmEmails
    language: Language
