"""Events about changed credentials, each of which notifies the account owner."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language, Portal

FactorChange = Literal[
    "totp_added",
    "totp_removed",
    "passkey_added",
    "passkey_removed",
    "recovery_codes_made",
    "ansattporten_linked",
    "ansattporten_unlinked",
]


class OwnerEvent(PersonEvent):
    """Base class for security events that are emailed to the account owner immediately."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "mobile"})
    person_id: str
    email: str
    language: Language


class FactorChanged(OwnerEvent):
    """A second factor was added, removed or regenerated, and all other sessions were ended."""

    change: FactorChange
    name: str = ""
    """The passkey's name, if the change concerns a passkey."""


class RecoveryCodeUsed(OwnerEvent):
    """A recovery code was used as the second factor."""

    left: int
    portal: Portal


class PasswordChanged(OwnerEvent):
    """A password was changed by its owner or reset through an emailed link."""

    how: Literal["changed", "reset"]
    mobile: str | None = None
    """Mobile number to notify as well, in case the mailbox is compromised."""


class DeviceSeen(OwnerEvent):
    """A user logged in from a browser they had not used before."""

    device: str
    portal: Portal
    seen_at: datetime
