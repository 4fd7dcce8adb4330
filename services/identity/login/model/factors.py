"""Tables for second factors and password resets.

Secrets are hashed or encrypted with external keys.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BigInteger, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.identity.contract.types.enums import Portal
from services.identity.model.base import Base, ChallengePurpose


class Totp(Base):
    """An authenticator app (TOTP), which is active once confirmed with a first code."""

    __tablename__ = "totp"

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    sealed_key: Mapped[str]
    """The TOTP key, encrypted with a key from the settings."""
    next_sealed_key: Mapped[str | None]
    """A key that replaces the active one when it is confirmed; `begun_at` is then its age."""
    last_step: Mapped[int] = mapped_column(BigInteger)
    """The latest 30-second time step whose code was used.

    It only increases, which prevents replay.
    """
    begun_at: Mapped[datetime]
    confirmed_at: Mapped[datetime | None]


class Passkey(Base):
    """A passkey for one portal, with its public key and signature counter."""

    __tablename__ = "passkey"
    __table_args__ = (
        Index("uq_passkey_portal_credential_id", "portal", "credential_id", unique=True),
        Index("ix_passkey_person_id", "person_id"),
    )

    passkey_id: Mapped[SortedId] = mapped_column(primary_key=True)
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    portal: Mapped[Portal]
    credential_id: Mapped[str]
    public_key: Mapped[str]
    sign_count: Mapped[int] = mapped_column(BigInteger)
    transports: Mapped[list[str]]
    """How the browser reaches the authenticator, such as `usb` or `hybrid`; empty if unknown."""
    verifies_user: Mapped[bool] = mapped_column(default=False)
    """Whether its user verification is trusted as a factor (`uvInitialized` in WebAuthn Level 3).

    It is set at registration or after a correct password, never by the passkey alone: a thief can
    set a PIN on a security key that has none.
    """
    name: Mapped[str]
    added_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class PasskeyChallenge(Base):
    """A WebAuthn challenge bound to one login attempt or session, deleted on the first response."""

    __tablename__ = "passkey_challenge"
    __table_args__ = (Index("ix_passkey_challenge_expires_at", "expires_at"),)

    purpose: Mapped[ChallengePurpose] = mapped_column(primary_key=True)
    bound_to: Mapped[str] = mapped_column(primary_key=True)
    challenge: Mapped[str]
    expires_at: Mapped[datetime]


class AnsattportenLink(Base):
    """The Ansattporten identity that may log in to an account at one utility's portal."""

    __tablename__ = "ansattporten_link"
    __table_args__ = (Index("uq_ansattporten_link_subject_hash", "subject_hash", unique=True),)

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    utility: Mapped[str] = mapped_column(primary_key=True)
    subject_hash: Mapped[str]
    """Keyed hash of the pairwise `sub` claim. The national identity number is never stored."""
    linked_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class RecoveryCode(Base):
    """One of a user's ten single-use recovery codes, stored as a keyed hash."""

    __tablename__ = "recovery_code"

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    hash: Mapped[str] = mapped_column(primary_key=True)
    made_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class MobileChange(Base):
    """A new mobile number awaiting verification by SMS code."""

    __tablename__ = "mobile_change"
    __table_args__ = (Index("ix_mobile_change_expires_at", "expires_at"),)

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    change_id: Mapped[str]
    mobile: Mapped[str]
    expires_at: Mapped[datetime]


class ResetRequest(Base):
    """A queued password reset request. It is acknowledged before the address is looked up."""

    __tablename__ = "reset_request"

    request_id: Mapped[SortedId] = mapped_column(primary_key=True)
    email: Mapped[str]
    portal: Mapped[Portal]
    utility: Mapped[str]
    asked_at: Mapped[datetime]


class PasswordReset(Base):
    """A single-use password reset link. Only its token's hash is stored."""

    __tablename__ = "password_reset"
    __table_args__ = (
        Index("ix_password_reset_person_id", "person_id"),
        Index("ix_password_reset_expires_at", "expires_at"),
    )

    token_hash: Mapped[str] = mapped_column(primary_key=True)
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    utility: Mapped[str]
    expires_at: Mapped[datetime]
    used_at: Mapped[datetime | None]
