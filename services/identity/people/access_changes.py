"""Administrative changes to a person's firm membership or staff position."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Generic, Literal, TypeVar

from services.chassis.db.work import Work
from services.chassis.messages import RoleMissing
from services.identity.contract.errors import LastAdministrator
from services.identity.contract.events.standing import StandingChange, StandingChanged
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Membership, Person, Staff
from services.identity.people.account import Account
from services.identity.people.rules.acting import Acting
from services.identity.store import staff, users, utilities
from services.identity.store.staff import StaffMember
from services.identity.store.users import FirmUser

P = TypeVar("P", FirmUser, StaffMember)


class MembershipEditor(Generic[P]):
    """A firm membership or staff position, locked for editing.

    Changes notify the person and all services.
    """

    def __init__(self, work: Work, member: P) -> None:
        self.work = work
        self.member: P = member
        self.person: Person = member.person
        self.firm: FirmAtUtility | None = member.firm if isinstance(member, FirmUser) else None
        self.row: Membership | Staff = (
            member.membership if isinstance(member, FirmUser) else member.staff
        )

    def set_roles(self, roles: Iterable[Any]) -> None:
        """Replace the member's roles if they differ, effective from the next session check.

        Raises LastAdministrator.
        """
        before, wanted = list(self.row.roles), sorted(set(roles))
        if sorted(before) == wanted:
            return
        self.row.roles = wanted
        self._ensure_administered(before)
        if self._administers(before) and not self._administers(wanted):
            self._withdraw_invitations()
        self.publish("roles")

    def lock(self, *, may_be_last: bool = False) -> None:
        """Lock the membership and immediately end the person's access.

        Raises LastAdministrator unless `may_be_last` is set.
        """
        if self.row.locked_at is not None:
            return
        before = list(self.row.roles)
        self.row.locked_at = self.work.now
        if not may_be_last:
            self._ensure_administered(before)
        self._revoke_access()
        self.publish("locked")

    def unlock(self) -> None:
        """Unlock the membership, and reactivate an account deactivated for inactivity."""
        person = self.person
        if self.row.locked_at is None and person.deactivated_at is None:
            return
        self.row.locked_at = None
        person.active = person.erased_at is None
        person.deactivated_at = person.warned_at = None
        person.seen_at = self.work.now
        self.publish("unlocked")

    def end(self, how: Literal["removed", "left"]) -> None:
        """Delete the membership, end the person's sessions and notify them.

        Raises LastAdministrator.
        """
        self.delete()
        self._revoke_access()
        self.publish(how)

    def delete(self) -> None:
        """Delete the membership without notifications. The caller must end the access.

        Raises LastAdministrator.
        """
        before = list(self.row.roles) if self.row.locked_at is None else []
        self.work.session.delete(self.row)
        self._ensure_administered(before)

    def publish(self, what: StandingChange) -> None:
        """Notify the person of the change and publish their updated memberships."""
        account, utility = Account(self.work, self.person), self.row.utility
        account.notify_owner(
            StandingChanged,
            what=what,
            firm_id=self.firm.firm_id if self.firm else "",
            place=self.firm.name if self.firm else utilities.get(self.work.session, utility).name,
            roles=list(self.row.roles),
        )
        account.publish(utility)

    def _administers(self, roles: Iterable[str]) -> bool:
        return ("firm_admin" if self.firm else "administrator") in roles

    def _ensure_administered(self, before: list[Any]) -> None:
        """Raise LastAdministrator if the change left no administrator.

        `before` holds the previous roles.
        """
        session = self.work.session
        session.flush()
        if not self._administers(before):
            return
        left = (
            users.administrators(session, self.firm.firm_id, self.firm.utility)
            if self.firm
            else staff.administrators(session, self.row.utility)
        )
        if not left:
            raise LastAdministrator

    def _revoke_access(self) -> None:
        membership = Acting(self.row.utility, self.firm.firm_id if self.firm else "")
        Account(self.work, self.person).end_access("locked", membership=membership)
        self._withdraw_invitations()

    def _withdraw_invitations(self) -> None:
        firm_id = self.firm.firm_id if self.firm else None
        Account(self.work, self.person).withdraw_invitations(self.row.utility, firm_id)


def edit_firm_membership(work: Work, person_id: str, firm_id: str) -> MembershipEditor[FirmUser]:
    """Lock a user's firm membership for editing by a firm or utility administrator.

    Changes within a firm are serialised and the caller's role is rechecked under the lock, so an
    administrator who was just removed cannot remove anyone. Raises UserNotFound.
    """
    actor = work.actor
    if actor.audience == "contractor":
        firm_id = actor.firm_id
    users.lock_administration(work.session, f"{firm_id}@{actor.utility}")
    if actor.audience == "contractor" and actor.user_id not in users.administrators(
        work.session, firm_id, actor.utility
    ):
        raise RoleMissing
    return MembershipEditor(
        work, users.lock_member(work.session, person_id, firm_id, actor.utility)
    )


def edit_staff_position(work: Work, person_id: str) -> MembershipEditor[StaffMember]:
    """Lock a staff position at the caller's utility for editing.

    Raises RoleMissing, UserNotFound.
    """
    actor = work.actor
    users.lock_administration(work.session, actor.utility)
    if actor.user_id not in staff.administrators(work.session, actor.utility):
        raise RoleMissing
    return MembershipEditor(work, staff.lock_member(work.session, person_id, actor.utility))


def end_all_memberships(work: Work, person_id: str) -> None:
    """Delete all of a person's firm memberships and staff positions. Raises LastAdministrator.

    Locks are taken in a fixed order to prevent deadlocks.
    """
    for firm_id, utility in users.memberships_of(work.session, person_id):
        users.lock_administration(work.session, f"{firm_id}@{utility}")
        MembershipEditor(
            work, users.lock_member(work.session, person_id, firm_id, utility)
        ).delete()
    for utility in staff.utilities_of(work.session, person_id):
        users.lock_administration(work.session, utility)
        MembershipEditor(work, staff.lock_member(work.session, person_id, utility)).delete()
