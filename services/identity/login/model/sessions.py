"""Logins and sessions. Secrets are kept as hashes only; nothing here can log anybody in."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.identity.contract.events.secrets import CodePurpose
from services.identity.contract.types.enums import Portal
from services.identity.model.base import Base, LoginStage


class LoginAttempt(Base):
    """Between the right password and the second factor; the secret is in the browser's cookie."""

    __tablename__ = "login_attempt"
    __table_args__ = (
        Index("uq_login_attempt_secret_hash", "secret_hash", unique=True),
        Index("ix_login_attempt_expires_at", "expires_at"),
    )

    attempt_id: Mapped[str] = mapped_column(primary_key=True)
    secret_hash: Mapped[str]
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    portal: Mapped[Portal]
    utility: Mapped[str]
    firm_id: Mapped[str]
    """The firm one wants to act for; empty when none was chosen."""
    next: Mapped[LoginStage]
    vouched_by: Mapped[str]
    """The utility whose own login was the first factor; empty for a password."""
    link: Mapped[dict[str, Any] | None]
    """The account at that login which the right second factor makes this person's."""
    proof_hash: Mapped[str | None]
    """Of the token e-mailed at this login, when a mobile must be enrolled."""
    new_mobile: Mapped[str | None]
    created_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    done_at: Mapped[datetime | None]


class OneTimeCode(Base):
    """An SMS code, bound to the attempt or registration and the purpose it was sent for."""

    __tablename__ = "one_time_code"
    __table_args__ = (Index("ix_one_time_code_expires_at", "expires_at"),)

    purpose: Mapped[CodePurpose] = mapped_column(primary_key=True)
    bound_to: Mapped[str] = mapped_column(primary_key=True)
    hash: Mapped[str]
    checks: Mapped[int]
    issued_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    used_at: Mapped[datetime | None]


class LoginSession(Base):
    """A session that passed both factors; the secret is in the browser's cookie."""

    __tablename__ = "login_session"
    __table_args__ = (
        Index("uq_login_session_secret_hash", "secret_hash", unique=True),
        Index("ix_login_session_person_id", "person_id"),
        Index("ix_login_session_living", "idle_until", postgresql_where=text("ended_at IS NULL")),
        Index("ix_login_session_ends_at", "ends_at"),
    )

    session_id: Mapped[str] = mapped_column(primary_key=True)
    secret_hash: Mapped[str]
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    portal: Mapped[Portal]
    utility: Mapped[str]
    firm_id: Mapped[str]
    """The firm acted for; empty for staff and until one is chosen."""
    vouched_by: Mapped[str]
    """The utility whose own login opened it, and where alone it acts; empty for a password."""
    device: Mapped[str]
    opened_at: Mapped[datetime]
    seen_at: Mapped[datetime]
    idle_until: Mapped[datetime]
    ends_at: Mapped[datetime]
    ended_at: Mapped[datetime | None]
    stepped_up_at: Mapped[datetime | None]
    """When a factor was last given in it. The one of a login by password is not noted here; after a
    utility's own login, any factor of ours is."""


class ProviderLogin(Base):
    """Somebody was sent to a provider and is not back yet.

    State, nonce and PKCE verifier are derived from the secret in the browser's cookie, so nothing
    here completes a login.
    """

    __tablename__ = "provider_login"
    __table_args__ = (
        Index("uq_provider_login_secret_hash", "secret_hash", unique=True),
        Index("ix_provider_login_expires_at", "expires_at"),
    )

    login_id: Mapped[str] = mapped_column(primary_key=True)
    secret_hash: Mapped[str]
    utility: Mapped[str]
    expires_at: Mapped[datetime]
    done_at: Mapped[datetime | None]


class ProviderAccount(Base):
    """Who a provider's subject is here. A post it gave is the provider's to give and take."""

    __tablename__ = "provider_account"
    __table_args__ = (
        Index("ix_provider_account_person", "person_id", "utility"),
        Index("ix_provider_account_checked_at", "checked_at"),
    )

    issuer: Mapped[str] = mapped_column(primary_key=True)
    subject: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"), primary_key=True)
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    sealed_token: Mapped[str]
    """What to ask the provider again with, encrypted; empty when it gave none."""
    checked_at: Mapped[datetime]
