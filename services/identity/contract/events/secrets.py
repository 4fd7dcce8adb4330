"""Events for one-time codes, emailed links and mobile number changes."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language, Portal

CodePurpose = Literal["registration", "login", "enrolment", "invitation", "step_up", "mobile"]


LinkPurpose = Literal["registration", "enrolment", "password_reset"]


class CodeIssued(PersonEvent):
    """A one-time code must be sent by SMS.

    It is encrypted for notify and valid until `expires_at`.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"sealed_code", "mobile"})
    person_id: str
    purpose: CodePurpose
    mobile: str
    sealed_code: str
    expires_at: datetime
    language: Language


class LinkIssued(PersonEvent):
    """A link must be emailed to a person. Its token is encrypted for the notify service.

    `path` is the portal path, with a `{token}` placeholder.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"sealed_token", "email"})
    person_id: str
    purpose: LinkPurpose
    portal: Portal
    email: str
    path: str
    sealed_token: str
    expires_at: datetime
    language: Language
    firm_name: str = ""
    """Name of the firm being registered; set only for registration links."""


class MobileEnrolled(PersonEvent):
    """A person's mobile number was registered or changed.

    The notification goes to the person's email address and previous mobile number.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "old_mobile"})
    person_id: str
    email: str
    old_mobile: str | None
    language: Language
