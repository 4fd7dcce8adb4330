"""Tables for people, memberships, devices, calendar feeds, invitations and registrations."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.identity.contract.types.calendars import CalendarAddressView
from services.identity.contract.types.enums import FirmRole, Language, Portal, StaffRole
from services.identity.model.base import Base


class Person(Base):
    """A user account. The email address is unique, ignoring case."""

    __tablename__ = "person"
    __table_args__ = (
        Index("uq_person_email", text("lower(email)"), unique=True),
        Index("ix_person_mobile", "mobile"),
        Index(
            "ix_person_quiet",
            text("COALESCE(seen_at, created_at)"),
            postgresql_where=text("erased_at IS NULL"),
        ),
    )

    person_id: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    email: Mapped[str]
    mobile: Mapped[str | None]
    mobile_changed_at: Mapped[datetime | None]
    held_until: Mapped[datetime | None]
    """End of the block on sensitive operations that follows a mobile number change."""
    password: Mapped[str | None]
    """Argon2id password hash in PHC format; None until a password is set."""
    language: Mapped[Language]
    active: Mapped[bool]
    revision: Mapped[int]
    created_at: Mapped[datetime]
    seen_at: Mapped[datetime | None]
    """Last login."""
    warned_at: Mapped[datetime | None]
    """When the owner was warned that the account will be deactivated for inactivity."""
    deactivated_at: Mapped[datetime | None] = mapped_column("rested_at")
    """When the account was deactivated for inactivity. An administrator can reactivate it."""
    erased_at: Mapped[datetime | None]
    introduced: Mapped[list[Portal]]
    """Portals whose introductory tour the user has completed or skipped."""
    needs_publishing: Mapped[bool] = mapped_column(server_default="false")
    """Set by a migration, so that the next start publishes the person again."""


class Membership(Base):
    """A person's roles in a firm at a utility."""

    __tablename__ = "membership"
    __table_args__ = (Index("ix_membership_firm_id_utility", "firm_id", "utility"),)

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    firm_id: Mapped[str] = mapped_column(ForeignKey("firm.firm_id"), primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"), primary_key=True)
    roles: Mapped[list[FirmRole]]
    locked_at: Mapped[datetime | None]
    """When the user was locked out of the firm; None if they are not locked."""
    locked_by_utility: Mapped[bool] = mapped_column(server_default="false")
    """Whether the utility set the lock, which the firm then cannot lift."""


class Staff(Base):
    """A person's roles as staff of a utility."""

    __tablename__ = "staff"

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"), primary_key=True)
    roles: Mapped[list[StaffRole]]
    locked_at: Mapped[datetime | None]


class KnownDevice(Base):
    """A person's known browser, identified only by the keyed hash of a random cookie."""

    __tablename__ = "known_device"
    __table_args__ = (Index("ix_known_device_seen_at", "seen_at"),)

    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"), primary_key=True)
    hash: Mapped[str] = mapped_column(primary_key=True)
    first_seen_at: Mapped[datetime]
    seen_at: Mapped[datetime]


class CalendarAddress(Base):
    """A secret URL from which a calendar app reads a user's calendar.

    Only the secret's hash is stored.
    """

    __tablename__ = "calendar_address"
    __table_args__ = (
        UniqueConstraint("person_id", "portal", "utility", "firm_id", "zone"),
        Index("uq_calendar_address_secret_hash", "secret_hash", unique=True),
    )

    address_id: Mapped[str] = mapped_column(primary_key=True)
    secret_hash: Mapped[str]
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    portal: Mapped[Portal]
    utility: Mapped[str]
    firm_id: Mapped[str]
    """The firm whose calendar the feed shows; empty for staff."""
    zone: Mapped[str]
    """Zone code in the cases service; empty for all zones and for a firm's calendar."""
    made_at: Mapped[datetime]
    fetched_at: Mapped[datetime | None]

    @property
    def session_id(self) -> str:
        """The feed's id, used in place of a session id in service tokens."""
        return self.address_id

    def view(self) -> CalendarAddressView:
        """Build the view of the calendar feed URL, which omits the secret."""
        return CalendarAddressView(
            address_id=self.address_id,
            zone=self.zone,
            made_at=self.made_at,
            fetched_at=self.fetched_at,
        )


class PhoneRelease(Base):
    """A request to remove a staff member's lost phone. `checked` describes the identity check."""

    __tablename__ = "phone_release"
    __table_args__ = (Index("ix_phone_release_open", "utility", "expires_at"),)

    release_id: Mapped[SortedId] = mapped_column(primary_key=True)
    person_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"))
    asked_by: Mapped[str]
    asker_name: Mapped[str]
    checked: Mapped[str]
    asked_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    confirmed_by: Mapped[str | None]
    confirmed_at: Mapped[datetime | None]


class Invitation(Base):
    """An emailed invitation to a firm or to a utility's staff. Only its token's hash is stored.

    `person_id` is the account that had the address when the invitation was sent, or the id reserved
    for a new account. `name`, `mobile` and `password` hold a new invitee's details until the mobile
    is verified.
    """

    __tablename__ = "invitation"
    __table_args__ = (
        Index("uq_invitation_token_hash", "token_hash", unique=True),
        Index("ix_invitation_place", "utility", "firm_id", "invitation_id"),
        Index("ix_invitation_email", text("lower(email)")),
        Index("ix_invitation_expires_at", "expires_at"),
    )

    invitation_id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"))
    firm_id: Mapped[str | None] = mapped_column(ForeignKey("firm.firm_id"))
    """The inviting firm; None for a staff invitation."""
    email: Mapped[str]
    roles: Mapped[list[FirmRole | StaffRole]]
    language: Mapped[Language]
    invited_by: Mapped[str]
    inviter_name: Mapped[str]
    token_hash: Mapped[str]
    created_at: Mapped[datetime]
    sent_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    undelivered_at: Mapped[datetime | None]
    """When the invitation email bounced permanently; cleared when a new link is sent."""
    withdrawn_at: Mapped[datetime | None]
    accepted_at: Mapped[datetime | None]
    person_id: Mapped[str]
    name: Mapped[str | None]
    mobile: Mapped[str | None]
    password: Mapped[str | None]


class Registration(Base):
    """A firm's registration, pending until its mobile number and email address are verified.

    `person_id` is the account that already has the address, or the id reserved for a new account.
    The row is deleted when it expires.
    """

    __tablename__ = "registration"
    __table_args__ = (Index("ix_registration_expires_at", "expires_at"),)

    registration_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"))
    orgnr: Mapped[str]
    firm: Mapped[dict[str, Any]]
    professions: Mapped[list[str]]
    person_id: Mapped[str]
    name: Mapped[str]
    email: Mapped[str]
    mobile: Mapped[str]
    password: Mapped[str]
    language: Mapped[Language]
    link_hash: Mapped[str]
    created_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    mobile_proven_at: Mapped[datetime | None]
    email_proven_at: Mapped[datetime | None]
    done_at: Mapped[datetime | None]
