"""Tables for login attempts and sessions. Secrets are stored only as hashes."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.identity.contract.events.secrets import CodePurpose
from services.identity.contract.types.enums import Portal
from services.identity.model.base import Base, LoginStage


class LoginAttempt(Base):
    """A login awaiting its second factor, identified by a secret in the browser's cookie."""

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
    """The firm selected at login; empty if none was."""
    next: Mapped[LoginStage]
    vouched_by: Mapped[str]
    """The utility whose SSO provider supplied the first factor; empty for a password login."""
    link: Mapped[dict[str, Any] | None]
    """The SSO account to link to this person once the second factor is verified."""
    proof_hash: Mapped[str | None]
    """Hash of the token emailed during this login, if a mobile must be enrolled."""
    new_mobile: Mapped[str | None]
    remember: Mapped[bool] = mapped_column(default=False)
    """Whether the user asked to stay logged in on this device."""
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
    """A session opened by a completed login, identified by a secret in the browser's cookie."""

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
    """The firm that the session acts for; empty for staff and until one is chosen."""
    vouched_by: Mapped[str]
    """The utility whose SSO opened the session, which is valid only there; empty without SSO."""
    device: Mapped[str]
    remembered: Mapped[bool] = mapped_column(default=False)
    """Whether the session has no idle timeout: `idle_until` then equals `ends_at`."""
    opened_at: Mapped[datetime]
    seen_at: Mapped[datetime]
    idle_until: Mapped[datetime]
    ends_at: Mapped[datetime]
    ended_at: Mapped[datetime | None]
    stepped_up_at: Mapped[datetime | None]
    """Time of the latest step-up.

    The second factor of a password login does not set it; a portal factor given after an SSO login
    does.
    """


class ProviderLogin(Base):
    """An SSO login awaiting the provider's callback.

    State, nonce and PKCE verifier are derived from the secret in the browser's cookie, so this row
    alone cannot complete a login.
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
    """The link from an SSO account (the `sub` claim) to a person.

    A staff position granted through SSO is managed by the provider.
    """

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
    """Encrypted refresh token for rechecking access; empty if the provider issued none."""
    checked_at: Mapped[datetime]
