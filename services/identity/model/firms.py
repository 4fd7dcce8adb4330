"""Tables for utilities, firms, qualifications, API keys and cached Enhetsregisteret lookups."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import Date, ForeignKey, ForeignKeyConstraint, Index, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.identity.contract.types.api_keys import KeyScope
from services.identity.contract.types.enums import FirmStatus, Language
from services.identity.contract.types.firm_profile import AddressPurpose
from services.identity.contract.types.qualifications import QualificationState
from services.identity.model.base import Base


class Utility(Base):
    """A water utility served by this installation."""

    __tablename__ = "utility"

    utility: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    short_name: Mapped[str]
    languages: Mapped[list[Language]]
    duty_phone: Mapped[str]
    training: Mapped[bool]
    logo_text: Mapped[str]
    theme: Mapped[str]
    contractor_url: Mapped[str]
    operator_url: Mapped[str]
    private_forms: Mapped[str]
    letterhead: Mapped[dict[str, Any] | None]
    two_factor: Mapped[dict[str, Any]]
    centre: Mapped[dict[str, Any] | None]
    coordinate_system: Mapped[int]
    professions: Mapped[list[Any]] = mapped_column(default=list)
    """Professions that firms may select; empty means all."""
    modules_off: Mapped[list[Any]] = mapped_column(default=list, server_default="[]")
    guided_opening: Mapped[bool] = mapped_column(default=False, server_default="false")
    logo_picture: Mapped[str | None]
    """The uploaded logo, base64-encoded."""
    chosen_duty_phone: Mapped[str | None]
    """Duty phone set in the portal.

    Like the other `chosen_` columns, it overrides the configured value.
    """
    chosen_two_factor: Mapped[dict[str, Any] | None]
    on_call: Mapped[list[str]] = mapped_column(server_default="[]")
    """The ids of the people with present or coming shifts, copied from notify's events."""
    on_call_revision: Mapped[int] = mapped_column(server_default="0")
    chosen_inactivity: Mapped[dict[str, Any] | None]
    """Inactivity periods set in the portal; None means the defaults from the settings."""
    chosen_remember_days: Mapped[int | None]
    """Days for which a device is remembered, set in the portal; None means the default."""
    legal_notices: Mapped[dict[str, Any] | None]
    """What the privacy and accessibility pages name (`LegalNotices`)."""


class ImportLayout(Base):
    """The columns that a utility has chosen for import files with the same headers."""

    __tablename__ = "import_layout"

    utility: Mapped[str] = mapped_column(primary_key=True)
    layout: Mapped[str] = mapped_column(primary_key=True)
    mapping: Mapped[dict[str, Any]]


class Firm(Base):
    """A firm's installation-wide identity. Data specific to a utility is in `FirmAtUtility`."""

    __tablename__ = "firm"
    __table_args__ = (
        Index("ix_firm_main_orgnr", "main_orgnr"),
        Index("ix_firm_checked_at", text("checked_at NULLS FIRST")),
    )

    firm_id: Mapped[str] = mapped_column(primary_key=True)
    orgnr: Mapped[str] = mapped_column(unique=True)
    main_orgnr: Mapped[str | None]
    """The organisation number of the main unit, if the firm is a sub-unit (underenhet)."""
    address: Mapped[str]
    """The address in Enhetsregisteret; empty until the first lookup."""
    checked_at: Mapped[datetime | None]
    """When Enhetsregisteret data was last applied to the firm."""
    revision: Mapped[int]
    """Incremented on each published change, at any utility."""


class FirmAtUtility(Base):
    """A firm's profile, status and approval decision, private to one utility."""

    __tablename__ = "firm_at_utility"
    __table_args__ = (
        Index("ix_firm_at_utility_queue", "utility", "status", "asked_at", "firm_id"),
        Index(
            "ix_firm_at_utility_name",
            text("folded(name) gin_trgm_ops"),
            postgresql_using="gin",
        ),
        Index(
            "ix_firm_at_utility_confirmed_at",
            "confirmed_at",
            postgresql_where=text("status = 'approved'"),
        ),
    )

    firm_id: Mapped[str] = mapped_column(ForeignKey("firm.firm_id"), primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"), primary_key=True)
    status: Mapped[FirmStatus]
    name: Mapped[str]
    wanted_name: Mapped[str | None]
    """The new name requested by an approved firm, awaiting the registrar's approval."""
    municipality: Mapped[str]
    phone: Mapped[str]
    email_post: Mapped[str]
    email_invoice: Mapped[str | None]
    email_contact: Mapped[str | None]
    professions: Mapped[list[str]]
    wanted_professions: Mapped[list[str] | None] = mapped_column(JSONB(none_as_null=True))
    """The full list of professions requested by an approved firm, awaiting the registrar."""
    language: Mapped[Language]
    language_chosen: Mapped[bool]
    """Whether the firm chose its language; otherwise it follows Enhetsregisteret's målform."""
    asked_at: Mapped[datetime]
    """When the firm applied or was imported."""
    decided_at: Mapped[datetime | None]
    decided_by: Mapped[str | None]
    reason: Mapped[str]
    merged_into: Mapped[str | None] = mapped_column(ForeignKey("firm.firm_id"))
    """The firm that this one was merged into at this utility."""
    confirmed_at: Mapped[datetime | None]
    """When the firm last confirmed that its profile is correct."""
    reminded_at: Mapped[datetime | None]
    confirm_hash: Mapped[str | None]
    """Hash of the token in the latest confirmation reminder."""
    needs_publishing: Mapped[bool] = mapped_column(server_default="false")
    """Set by a migration when the other services must rebuild their copy of this row."""


class RegistryEntry(Base):
    """The cached Enhetsregisteret lookup for an organisation number."""

    __tablename__ = "registry_entry"
    __table_args__ = (Index("ix_registry_entry_asked_at", "asked_at"),)

    orgnr: Mapped[str] = mapped_column(primary_key=True)
    answer: Mapped[dict[str, Any]]
    asked_at: Mapped[datetime]


class AddressChange(Base):
    """A firm's new email address awaiting verification. The old address is used until then."""

    __tablename__ = "address_change"
    __table_args__ = (
        ForeignKeyConstraint(
            ["firm_id", "utility"], ["firm_at_utility.firm_id", "firm_at_utility.utility"]
        ),
        Index("ix_address_change_expires_at", "expires_at"),
    )

    firm_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(primary_key=True)
    purpose: Mapped[AddressPurpose] = mapped_column(primary_key=True)
    email: Mapped[str]
    token_hash: Mapped[str]
    asked_by: Mapped[str] = mapped_column(server_default="")
    """The id of the administrator with whose role the link ends."""
    asked_at: Mapped[datetime]
    expires_at: Mapped[datetime]


class AddressBounce(Base):
    """A firm's current email address to which mail has bounced."""

    __tablename__ = "address_bounce"
    __table_args__ = (
        ForeignKeyConstraint(
            ["firm_id", "utility"], ["firm_at_utility.firm_id", "firm_at_utility.utility"]
        ),
    )

    firm_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(primary_key=True)
    purpose: Mapped[AddressPurpose] = mapped_column(primary_key=True)
    email: Mapped[str]
    at: Mapped[datetime]


class Qualification(Base):
    """A qualification submitted by a firm, with the registrar's decision."""

    __tablename__ = "qualification"
    __table_args__ = (
        ForeignKeyConstraint(
            ["firm_id", "utility"], ["firm_at_utility.firm_id", "firm_at_utility.utility"]
        ),
        Index("ix_qualification_firm", "firm_id", "utility"),
        Index(
            "ix_qualification_ending",
            "expires_on",
            postgresql_where=text("state = 'verified' AND expires_on IS NOT NULL"),
        ),
    )

    qualification_id: Mapped[SortedId] = mapped_column(primary_key=True)
    firm_id: Mapped[str]
    utility: Mapped[str]
    type: Mapped[str]
    number: Mapped[str]
    holder: Mapped[str]
    issued_on: Mapped[date] = mapped_column(Date)
    expires_on: Mapped[date | None] = mapped_column(Date)
    """The last day on which the qualification is valid."""
    document_id: Mapped[str | None]
    state: Mapped[QualificationState]
    reason: Mapped[str]
    stated_at: Mapped[datetime]
    decided_at: Mapped[datetime | None]
    decided_by: Mapped[str | None]
    reminded: Mapped[int | None]
    """The latest expiry reminder sent, in days before expiry."""


class ApiKey(Base):
    """An API key of a firm at one utility, or of the utility. Only the secret's hash is stored."""

    __tablename__ = "api_key"
    __table_args__ = (
        Index("uq_api_key_secret_hash", "secret_hash", unique=True),
        Index("ix_api_key_firm", "firm_id", "utility"),
        Index("ix_api_key_living", "expires_at", postgresql_where=text("ended_at IS NULL")),
    )

    key_id: Mapped[str] = mapped_column(primary_key=True)
    firm_id: Mapped[str | None] = mapped_column(ForeignKey("firm.firm_id"))
    """None for a key of the utility's own."""
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"))
    name: Mapped[str]
    prefix: Mapped[str]
    secret_hash: Mapped[str]
    scopes: Mapped[list[KeyScope]]
    created_at: Mapped[datetime]
    created_by: Mapped[str]
    """The creator's name at the time of creation. The audit log has their id."""
    expires_at: Mapped[datetime]
    warned_at: Mapped[datetime | None]
    ended_at: Mapped[datetime | None]
    last_used_at: Mapped[datetime | None]
    last_address: Mapped[str]
    told_at: Mapped[datetime | None]
    """When the key's use was last recorded in the audit log."""
