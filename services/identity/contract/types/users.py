"""Views of firm users and utility staff for administrators."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message
from services.chassis.norway import NoNationalId
from services.identity.contract.types.enums import FirmRole, StaffRole

AccountWarning = Literal["shared_mailbox", "mobile_in_use"]
"""A non-blocking warning: the address is a shared mailbox, or another account has the mobile
number.
"""
UserState = Literal["active", "locked"]
FirmRoles = Annotated[list[FirmRole], Field(min_length=1, max_length=4)]
StaffRoles = Annotated[list[StaffRole], Field(min_length=1, max_length=9)]
IdentityCheck = Annotated[str, Field(min_length=10, max_length=500), NoNationalId, Lines]
"""A description of how a person's identity was verified.

It must not include an ID document number.
"""


class UserRow(Message):
    """A firm's user at a utility, as shown to administrators."""

    person_id: str
    name: str
    email: str
    mobile_hint: str
    roles: list[FirmRole]
    firm_id: str
    firm_name: str
    state: UserState
    locked_by_utility: bool = False
    """Whether the utility has locked the user. The firm can then neither unlock nor remove them."""
    seen_at: datetime | None
    """Last login."""
    warnings: list[AccountWarning]
    version: str = ""
    """Version tag of the roles, for detecting concurrent edits."""


class UserPage(Message):
    """A page of firm users, ordered by name."""

    items: list[UserRow]
    next: str | None


class StaffRow(Message):
    """A member of the utility's staff, as shown to administrators."""

    person_id: str
    name: str
    email: str
    mobile_hint: str
    roles: list[StaffRole]
    state: UserState
    seen_at: datetime | None
    warnings: list[AccountWarning]
    version: str = ""
    """Version tag of the roles, for detecting concurrent edits."""


class StaffPage(Message):
    """A page of staff, ordered by name."""

    items: list[StaffRow]
    next: str | None


class PhoneReleaseRow(Message):
    """A request to remove a staff member's lost phone, awaiting a second administrator."""

    release_id: str
    person_id: str
    name: str
    asked_by: str
    asked_at: datetime
    expires_at: datetime
    checked: str
    own: bool
    """Whether the caller is the requester or the phone's owner, and so cannot confirm."""


class PhoneReleases(Message):
    """Pending lost-phone requests, oldest first."""

    items: list[PhoneReleaseRow]


class RolePeriod(Message):
    """An unbroken period in which a staff member held a role."""

    person_id: str
    name: str
    """The person's current name; a dash if the account is erased."""
    role: str
    since: datetime
    until: datetime | None
    """None if the person still holds the role."""
    granted_by: str
    """The name of the user whose action began the period; empty for an import or single sign-on."""


class RolesOnDay(Message):
    """The role periods that overlap a day, by name and role."""

    day: date
    items: list[RolePeriod]
