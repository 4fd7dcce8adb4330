"""Types for a user's own second factors."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any

from pydantic import Field

from services.chassis.messages import Message, OneLine
from services.identity.contract.types.enums import FactorMethod, Portal

FactorAnswer = Annotated[str, Field(min_length=1, max_length=8000)]
"""A code as typed or, for a passkey, the browser's WebAuthn response as JSON (`toJSON`)."""
FactorName = Annotated[str, Field(min_length=1, max_length=60), OneLine]
"""The name that a user gives a passkey."""


class NewTotp(Message):
    """Setup data for an authenticator app: the key as text, and the URI for its QR code."""

    secret: str
    uri: str


class PasskeyOptions(Message):
    """WebAuthn `publicKey` options, as JSON, for the browser to pass to an authenticator."""

    public_key: dict[str, Any]


class PasskeyRow(Message):
    """A registered passkey and the portal it is valid for."""

    passkey_id: str
    portal: Portal
    name: str
    added_at: datetime
    used_at: datetime | None
    needs_password: bool = True
    """Whether the passkey works only as a second factor, not as a whole login."""


class PasskeyRows(Message):
    """A user's passkeys, newest first."""

    items: list[PasskeyRow]


class NewRecoveryCodes(Message):
    """Ten new recovery codes, shown only once. They replace any earlier codes."""

    codes: list[str]


class AnsattportenStatus(Message):
    """Whether the user can log in with Ansattporten at the current utility."""

    offered: bool
    linked_at: datetime | None
    used_at: datetime | None


class FactorsView(Message):
    """A user's login factors and step-up status."""

    methods: list[FactorMethod]
    """Second factors offered at the next login to this portal, preferred first."""
    mobile_hint: str
    totp_since: datetime | None
    passkeys: list[PasskeyRow]
    recovery_left: int
    has_password: bool
    stepped_up_until: datetime
    """Time after which sensitive operations require step-up authentication."""
    held_until: datetime | None
    """End of the block on sensitive operations that follows a mobile number change."""
    ansattporten: AnsattportenStatus | None = None
    """None in the operator portal, and if Ansattporten is neither offered nor linked."""
