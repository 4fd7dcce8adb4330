"""Second factors and passwords. The database alone, without the keys, opens nothing."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import BigInteger, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.identity.contract.types.enums import Portal
from services.identity.model.base import Base, ChallengePurpose


class Totp(Base):
    """An authenticator app; counts as a factor once a first code has confirmed it."""

    __tablename__ = "totp"

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    sealed_key: Mapped[str]
    """Encrypted with a key from the settings."""
    last_step: Mapped[int] = mapped_column(BigInteger)
    """The newest 30-second step a code was used of; it only grows."""
    begun_at: Mapped[datetime]
    confirmed_at: Mapped[datetime | None]


class Passkey(Base):
    """A passkey at one portal: its public half, and how often it says it was used."""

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
    name: Mapped[str]
    added_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class PasskeyChallenge(Base):
    """What a passkey is to sign, bound to one attempt or session; erased by the first answer."""

    __tablename__ = "passkey_challenge"
    __table_args__ = (Index("ix_passkey_challenge_expires_at", "expires_at"),)

    purpose: Mapped[ChallengePurpose] = mapped_column(primary_key=True)
    bound_to: Mapped[str] = mapped_column(primary_key=True)
    challenge: Mapped[str]
    expires_at: Mapped[datetime]


class RecoveryCode(Base):
    """One of ten codes kept on paper; a keyed hash, used once."""

    __tablename__ = "recovery_code"

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    hash: Mapped[str] = mapped_column(primary_key=True)
    made_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class MobileChange(Base):
    """The number a person wants instead, until its code has come back."""

    __tablename__ = "mobile_change"
    __table_args__ = (Index("ix_mobile_change_expires_at", "expires_at"),)

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    change_id: Mapped[str]
    mobile: Mapped[str]
    expires_at: Mapped[datetime]


class ResetRequest(Base):
    """Somebody asked for a link to an address; answered before anybody looks whose it is."""

    __tablename__ = "reset_request"

    request_id: Mapped[SortedId] = mapped_column(primary_key=True)
    email: Mapped[str]
    portal: Mapped[Portal]
    utility: Mapped[str]
    asked_at: Mapped[datetime]


class PasswordReset(Base):
    """A link that sets a new password once; only the hash of its token is kept."""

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
