"""Requests for administering a utility's staff."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import (
    SAME_VALUES,
    Command,
    Edit,
    MovingList,
    Nothing,
    OneLine,
    Query,
    staff,
)
from services.chassis.norway import Day
from services.identity.contract.types.enums import StaffRole
from services.identity.contract.types.users import (
    IdentityCheck,
    PhoneReleaseRow,
    PhoneReleases,
    RolesOnDay,
    StaffPage,
    StaffRoles,
    StaffRow,
    UserState,
)


class ListStaff(MovingList, Query[StaffPage]):
    """List the utility's staff."""

    access = staff("administrator", "auditor")

    q: Annotated[str, Field(max_length=100), OneLine] = ""
    person_id: str = ""
    role: StaffRole | None = None
    state: UserState | None = None
    limit: int = Field(default=25, ge=1, le=100)


class ListRolesOnDay(Query[RolesOnDay]):
    """List who held which staff role at any time of a day."""

    access = staff("administrator", "auditor")

    day: Day | None = None
    """Defaults to today."""


class ChangeStaffRoles(Edit[StaffRow]):
    """Replace a staff member's roles. Raises LastAdministrator, UserNotFound, Overtaken."""

    access = staff("administrator")
    step_up = "any_factor"
    already_done = SAME_VALUES

    person_id: str
    roles: StaffRoles


class LockStaff(Command[StaffRow]):
    """Lock a staff member out of the utility and end all their sessions immediately.

    Raises OwnAccount, LastAdministrator.
    """

    access = staff("administrator")
    already_done = "The person is already locked out."

    person_id: str


class UnlockStaff(Command[StaffRow]):
    """Restore a locked staff member's access."""

    access = staff("administrator")
    already_done = "The person is not locked out."

    person_id: str


class RemoveStaff(Command[Nothing]):
    """Remove a person from the utility's staff. Raises OwnAccount, LastAdministrator."""

    access = staff("administrator")

    person_id: str
    successor_id: str = ""
    """The caseworker who takes over the person's open cases and zones."""


class AskStaffPhoneRelease(Command[PhoneReleaseRow]):
    """Ask a second administrator to remove a staff member's lost phone. Raises OwnAccount."""

    access = staff("administrator")
    step_up = "any_factor"

    person_id: str
    checked: IdentityCheck


class ListStaffPhoneReleases(Query[PhoneReleases]):
    """List lost-phone requests awaiting a second administrator."""

    access = staff("administrator")


class ConfirmStaffPhoneRelease(Command[Nothing]):
    """Confirm a lost-phone request. The caller must be neither the requester nor the phone's owner.

    Raises OwnAccount, ReleaseNotFound.
    """

    access = staff("administrator")
    step_up = "any_factor"

    release_id: str
