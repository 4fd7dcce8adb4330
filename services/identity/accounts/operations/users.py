"""People of firms, for the firm's administrators and the utility's."""

from __future__ import annotations

from services.chassis.db import cursors
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.errors import InOtherFirms, TwoPersonsNeeded
from services.identity.contract.operations.users import (
    ChangeUserRoles,
    LeaveFirm,
    ListUsers,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.contract.types.users import UserPage, UserRow
from services.identity.domain.roles import ensure_may_read_users, ensure_somebody_else
from services.identity.people.access_changes import Standing, place_to_change
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold, ensure_stepped_up
from services.identity.people.views import next_cursor, user_row
from services.identity.store import staff, users


def list_users(request: ListUsers, work: Work) -> UserPage:
    """By name. A firm's administrator sees the own firm alone. Raises RoleMissing."""
    actor = work.actor
    ensure_may_read_users(actor)
    wanted = users.Wanted(
        q=request.q,
        firm_id=actor.firm_id if actor.audience == "contractor" else request.firm_id,
        person_id=request.person_id,
        role=request.role,
        state=request.state,
    )
    found = users.page(
        work.session,
        actor.utility,
        wanted,
        after=cursors.read(request.cursor, 3),
        limit=request.limit + 1,
    )
    shown = found[: request.limit]
    return UserPage(items=[user_row(place) for place in shown], next=next_cursor(found, shown))


def change_user_roles(request: ChangeUserRoles, work: Work) -> UserRow:
    """Give somebody other roles in the firm, from the next check of their sessions on.

    Raises RoleMissing, StepUpNeeded, OnHold, UserNotFound, LastAdministrator, Overtaken.
    """
    standing = place_to_change(work, request.person_id, request.firm_id)
    ensure_stepped_up(work)
    ensure_not_on_hold(work)
    request.ensure_newest(user_row(standing.place).version)
    standing.set_roles(request.roles)
    return user_row(standing.place)


def lock_user(request: LockUser, work: Work) -> UserRow:
    """Keep somebody from acting for the firm; all their sessions end.

    The utility may lock a firm's last administrator, the firm may not. Raises RoleMissing,
    UserNotFound, OwnAccount, LastAdministrator.
    """
    standing = place_to_change(work, request.person_id, request.firm_id)
    ensure_somebody_else(work.actor, request.person_id)
    standing.lock(may_be_last=work.actor.audience != "contractor")
    return user_row(standing.place)


def unlock_user(request: UnlockUser, work: Work) -> UserRow:
    """Let somebody act for the firm again. Raises RoleMissing, UserNotFound."""
    standing = place_to_change(work, request.person_id, request.firm_id)
    standing.unlock()
    return user_row(standing.place)


def remove_user(request: RemoveUser, work: Work) -> Nothing:
    """Take somebody out of the firm; the account stays, for other firms and for what it has signed.

    Raises RoleMissing, UserNotFound, OwnAccount (one leaves oneself), LastAdministrator.
    """
    standing = place_to_change(work, request.person_id, request.firm_id)
    ensure_somebody_else(work.actor, request.person_id)
    standing.end("removed")
    return Nothing()


def leave_firm(request: LeaveFirm, work: Work) -> Nothing:
    """One's sessions end, and one logs in again for another firm. Raises LastAdministrator."""
    del request
    actor = work.actor
    users.take_turn(work.session, f"{actor.firm_id}@{actor.utility}")
    place = users.lock_place(work.session, actor.user_id, actor.firm_id, actor.utility)
    Standing(work, place).end("left")
    return Nothing()


def release_phone(request: ReleasePhone, work: Work) -> UserRow:
    """Release the lost phone of somebody in the firm, after a check that is written down.

    Somebody who is staff as well is not helped on one person's word, or a firm could open the way
    to the operator portal; nor somebody of other firms by one of them, or whoever has invited a
    person could take the second factor of all their firms away. Raises RoleMissing, StepUpNeeded,
    OnHold, UserNotFound, OwnAccount, TwoPersonsNeeded, InOtherFirms.
    """
    standing = place_to_change(work, request.person_id, request.firm_id)
    ensure_stepped_up(work)
    ensure_not_on_hold(work)
    ensure_somebody_else(work.actor, request.person_id)
    if staff.has_post(work.session, request.person_id):
        raise TwoPersonsNeeded
    if work.actor.audience == "contractor":
        places = users.places_of(work.session, request.person_id)
        if {firm_id for firm_id, _ in places} - {work.actor.firm_id}:
            raise InOtherFirms
    Account(work, standing.person).release_mobile(request.checked)
    return user_row(standing.place)
