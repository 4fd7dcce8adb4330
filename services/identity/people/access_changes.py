"""Administrative changes to a person's firm membership or staff position."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Literal

from services.cases.contract.readers import FIRM_WRITERS
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, RoleMissing
from services.identity.contract.errors import LastAdministrator, LockedByUtility
from services.identity.contract.events.standing import (
    StandingChange,
    StandingChanged,
    SuccessorChosen,
)
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Membership, Person, Staff
from services.identity.people.account import Account
from services.identity.people.rights import release_address, rights_of
from services.identity.people.rules.acting import Acting
from services.identity.store import people, staff, users, utilities
from services.identity.store.staff import StaffMember
from services.identity.store.users import FirmUser


class MembershipEditor[P: (FirmUser, StaffMember)]:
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
        self.publish("roles")

    def lock(self) -> None:
        """Lock the membership and immediately end the person's access.

        Raises LastAdministrator, unless the utility locks a firm's user.
        """
        row = self.row
        by_utility = self.firm is not None and self.work.actor.audience != "contractor"
        if isinstance(row, Membership) and by_utility and not row.locked_by_utility:
            row.locked_by_utility = True  # also on top of the firm's own lock
        elif row.locked_at is not None:
            return
        row.locked_at = self.work.now
        if not by_utility:
            self._ensure_administered(list(row.roles))
        self._revoke_access()
        self._release_address()
        self.publish("locked")

    def unlock(self) -> None:
        """Unlock the membership, and reactivate an account deactivated for inactivity.

        Raises LockedByUtility.
        """
        if self.row.locked_at is None and self.person.deactivated_at is None:
            return
        self._ensure_lock_is_own()
        self.row.locked_at = None
        if isinstance(self.row, Membership):
            self.row.locked_by_utility = False
        Account(self.work, self.person).reactivate()
        self.publish("unlocked")

    def end(self, how: Literal["removed", "left"], successor_id: str = "") -> None:
        """Delete the membership, end the person's sessions and notify them and any successor.

        Raises LastAdministrator, LockedByUtility, and InvalidRequest for a successor without the
        right to take over.
        """
        self.delete()
        self._revoke_access()
        if successor_id:
            self._notify_successor(successor_id)
        self.publish(how, successor_id)

    def delete(self) -> None:
        """Delete the membership without notifications. The caller must end the access.

        Raises LastAdministrator, LockedByUtility.
        """
        self._ensure_lock_is_own()
        before = list(self.row.roles) if self.row.locked_at is None else []
        self.work.session.delete(self.row)
        self._ensure_administered(before)
        self._release_address()

    def publish(self, what: StandingChange, successor_id: str = "") -> None:
        """Notify the person of the change and publish their updated memberships."""
        account = Account(self.work, self.person)
        facts = {"what": what, "roles": list(self.row.roles), **self._place}
        account.notify_owner(StandingChanged, **facts)
        account.publish(self.row.utility, successor_id)

    @property
    def _place(self) -> dict[str, Any]:
        utility = self.row.utility
        name = self.firm.name if self.firm else utilities.get(self.work.session, utility).name
        return {"utility": utility, "firm_id": self._acting.firm_id, "place": name}

    @property
    def _acting(self) -> Acting:
        return Acting(self.row.utility, self.firm.firm_id if self.firm else "")

    def _ensure_lock_is_own(self) -> None:
        """Refuse a firm the utility's lock. A removal or erasure would lift it too."""
        is_utilitys = isinstance(self.row, Membership) and self.row.locked_by_utility
        if is_utilitys and self.work.actor.audience == "contractor":
            raise LockedByUtility

    def _notify_successor(self, successor_id: str) -> None:
        needed = {*FIRM_WRITERS} if self.firm else {"caseworker"}
        if needed.isdisjoint(rights_of(self.work.session, successor_id).get(self._acting, ())):
            raise InvalidRequest(errors=[FieldError(field="successor_id", code="not_a_successor")])
        successor = Account(self.work, people.get(self.work.session, successor_id))
        successor.notify_owner(SuccessorChosen, name=self.person.name, **self._place)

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

    def _release_address(self) -> None:
        if self.firm:
            release_address(self.work, self.person, self.firm)

    def _revoke_access(self) -> None:
        Account(self.work, self.person).end_access("locked", membership=self._acting)


def edit_firm_membership(
    work: Work, person_id: str, firm_id: str, utility: str = ""
) -> MembershipEditor[FirmUser]:
    """Lock a user's firm membership for editing by a firm or utility administrator.

    Changes within a firm are serialised and the caller's role is rechecked under the lock, so an
    administrator who was just removed cannot remove anyone. A firm's administrator may name another
    `utility` where they have that role. Raises RoleMissing, UserNotFound.
    """
    actor, utility = work.actor, utility or work.actor.utility
    by_firm = actor.audience == "contractor"
    firm_id = actor.firm_id if by_firm else firm_id
    users.lock_administration(work.session, f"{firm_id}@{utility}")
    if not (
        actor.user_id in users.administrators(work.session, firm_id, utility)
        if by_firm
        else utility == actor.utility
    ):
        raise RoleMissing
    return MembershipEditor(work, users.lock_member(work.session, person_id, firm_id, utility))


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
