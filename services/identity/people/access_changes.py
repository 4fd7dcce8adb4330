"""Somebody's place in a firm, or post at a utility, changed by those who administer it."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Generic, Literal, TypeVar

from services.chassis.db.work import Work
from services.chassis.messages import RoleMissing
from services.identity.contract.errors import LastAdministrator
from services.identity.contract.events.standing import StandingChange, StandingChanged
from services.identity.domain.roles import ensure_may_administer_users
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Membership, Person, Staff
from services.identity.people.account import Account
from services.identity.store import calendars, staff, users, utilities
from services.identity.store.staff import Post
from services.identity.store.users import Place

P = TypeVar("P", Place, Post)


class Standing(Generic[P]):
    """A place or a post, locked for a change; the person is notified, and every service updated."""

    def __init__(self, work: Work, place: P) -> None:
        self.work = work
        self.place: P = place
        self.person: Person = place.person
        self.firm: FirmAtUtility | None = place.firm if isinstance(place, Place) else None
        self.row: Membership | Staff = place.membership if isinstance(place, Place) else place.staff

    def set_roles(self, roles: Iterable[Any]) -> None:
        """From the next check of their sessions on; nothing is published when nothing changes.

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
        """At once and everywhere: sessions end, logins under way get no further.

        Raises LastAdministrator.
        """
        if self.row.locked_at is not None:
            return
        before = list(self.row.roles)
        self.row.locked_at = self.work.now
        if not may_be_last:
            self._ensure_administered(before)
        self._shut_out()
        self.publish("locked")

    def unlock(self) -> None:
        """An account that was deactivated for want of use is opened too."""
        person = self.person
        if self.row.locked_at is None and person.deactivated_at is None:
            return
        self.row.locked_at = None
        person.active = person.erased_at is None
        person.deactivated_at = person.warned_at = None
        person.seen_at = self.work.now
        self.publish("unlocked")

    def end(self, how: Literal["removed", "left"]) -> None:
        """The place is gone and the person's sessions end. Raises LastAdministrator."""
        self.delete()
        self._shut_out()
        self.publish(how)

    def delete(self) -> None:
        """The same without a word to anybody: the account is about to be erased."""
        before = list(self.row.roles) if self.row.locked_at is None else []
        firm_id = self.firm.firm_id if self.firm else ""
        calendars.end_at(self.work.session, self.person.person_id, self.row.utility, firm_id)
        self.work.session.delete(self.row)
        self._ensure_administered(before)

    def publish(self, what: StandingChange) -> None:
        """Notify the person concerned, and tell every service who they now are."""
        account, utility = Account(self.work, self.person), self.row.utility
        account.tell_owner(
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
        """Somebody is left who can; `before` are the roles the person had."""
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

    def _shut_out(self) -> None:
        Account(self.work, self.person).shut_out("locked")
        self._withdraw_invitations()

    def _withdraw_invitations(self) -> None:
        firm_id = self.firm.firm_id if self.firm else None
        Account(self.work, self.person).withdraw_invitations(self.row.utility, firm_id)


def place_to_change(work: Work, person_id: str, firm_id: str) -> Standing[Place]:
    """Somebody's place in one's own firm, or in any at the utility for its administrators.

    One change at a time in a firm, and the caller is asked anew: an administrator who was removed
    a moment ago removes nobody. Raises RoleMissing, UserNotFound.
    """
    actor = work.actor
    ensure_may_administer_users(actor)
    if actor.audience == "contractor":
        firm_id = actor.firm_id
    users.take_turn(work.session, f"{firm_id}@{actor.utility}")
    if actor.audience == "contractor" and actor.user_id not in users.administrators(
        work.session, firm_id, actor.utility
    ):
        raise RoleMissing
    return Standing(work, users.lock_place(work.session, person_id, firm_id, actor.utility))


def post_to_change(work: Work, person_id: str) -> Standing[Post]:
    """Somebody's post at one's own utility, in the same way. Raises RoleMissing, UserNotFound."""
    actor = work.actor
    users.take_turn(work.session, actor.utility)
    if actor.user_id not in staff.administrators(work.session, actor.utility):
        raise RoleMissing
    return Standing(work, staff.lock_post(work.session, person_id, actor.utility))


def leave_every_place(work: Work, person_id: str) -> None:
    """In a steady order of turns, so that two who leave wait for each other and never in a ring.

    Raises LastAdministrator.
    """
    for firm_id, utility in users.places_of(work.session, person_id):
        users.take_turn(work.session, f"{firm_id}@{utility}")
        Standing(work, users.lock_place(work.session, person_id, firm_id, utility)).delete()
    for utility in staff.utilities_of(work.session, person_id):
        users.take_turn(work.session, utility)
        Standing(work, staff.lock_post(work.session, person_id, utility)).delete()
