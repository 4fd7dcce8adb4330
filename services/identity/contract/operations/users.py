"""Requests for user administration (brukeradministrasjon) by firm and utility administrators."""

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
    firm,
    staff,
)
from services.identity.contract.roles import FIRM_MANAGERS, REGISTER_READERS
from services.identity.contract.types.enums import FirmRole
from services.identity.contract.types.users import (
    FirmRoles,
    IdentityCheck,
    UserPage,
    UserRow,
    UserState,
)


class ListUsers(MovingList, Query[UserPage]):
    """List the users of the caller's firm. Staff get the users of `firm_id`, or of all firms."""

    access = firm("firm_admin") | staff(*REGISTER_READERS)

    q: Annotated[str, Field(max_length=100), OneLine] = ""
    """Part of a user's name, email address or firm name."""
    firm_id: str = ""
    person_id: str = ""
    role: FirmRole | None = None
    state: UserState | None = None
    limit: int = Field(default=25, ge=1, le=100)


class ChangeUserRoles(Edit[UserRow]):
    """Replace a user's roles in the firm. Raises LastAdministrator, UserNotFound, Overtaken."""

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    step_up = "any_factor"
    already_done = SAME_VALUES

    person_id: str
    firm_id: str = ""
    roles: FirmRoles


class LockUser(Command[UserRow]):
    """Lock a user out of the firm and end all their sessions immediately.

    Raises OwnAccount, and LastAdministrator unless the caller is utility staff.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    already_done = "The person is already locked out."

    person_id: str
    firm_id: str = ""


class EndRememberedSessions(Command[UserRow]):
    """Log a user out of every remembered device, without locking them. Raises UserNotFound."""

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    already_done = "The person is not logged in on any remembered device."

    person_id: str
    firm_id: str = ""


class UnlockUser(Command[UserRow]):
    """Restore a locked user's access to the firm. Raises LockedByUtility."""

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    already_done = "The person is not locked out."

    person_id: str
    firm_id: str = ""


class RemoveUser(Command[Nothing]):
    """Remove a user from the firm.

    Raises LastAdministrator, LockedByUtility, OwnAccount, UserNotFound.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)

    person_id: str
    firm_id: str = ""
    successor_id: str = ""
    """The colleague who takes over the user's open cases, orders and sign-ups."""
    also_at: Annotated[
        list[Annotated[str, Field(max_length=100), OneLine]], Field(max_length=50)
    ] = []
    """Other utilities to remove the user at. The caller must be the firm's administrator there."""


class LeaveFirm(Command[Nothing]):
    """Remove the caller from the current firm. Raises LastAdministrator."""

    access = firm()


class ReleasePhone(Command[UserRow]):
    """Remove a user's lost phone as a login factor, after verifying their identity.

    The user enrols a new mobile at the next login, with a token emailed during that login. Raises
    OwnAccount, TwoPersonsNeeded if the user is also staff, and InOtherFirms if a firm asks for a
    user of several firms.
    """

    access = firm("firm_admin") | staff(*FIRM_MANAGERS)
    step_up = "any_factor"
    already_done = "The person has no phone or other second factor left."

    person_id: str
    firm_id: str = ""
    checked: IdentityCheck
