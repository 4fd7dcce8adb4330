"""RPC operations on a firm's users, for firm and utility administrators."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.accounts.rules import ensure_not_self
from services.identity.contract.errors import InOtherFirms, TwoPersonsNeeded
from services.identity.contract.operations.users import (
    ChangeUserRoles,
    EndRememberedSessions,
    LeaveFirm,
    ListUsers,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.contract.types.users import UserPage, UserRow
from services.identity.people.access_changes import MembershipEditor, edit_firm_membership
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold
from services.identity.people.views import user_row
from services.identity.store import staff, users


def list_users(request: ListUsers, work: Work) -> UserPage:
    """List users by name. A firm administrator sees only their own firm."""
    actor = work.actor
    if actor.audience == "contractor":
        request = request.model_copy(update={"firm_id": actor.firm_id})
    shown, cursor = users.page(work.session, actor.utility, request)
    return UserPage(items=[user_row(member) for member in shown], next=cursor)


def change_user_roles(request: ChangeUserRoles, work: Work) -> UserRow:
    """Replace a user's roles in the firm, effective from their next session check.

    Raises OnHold, UserNotFound, LastAdministrator, Overtaken.
    """
    editor = edit_firm_membership(work, request.person_id, request.firm_id)
    ensure_not_on_hold(work)
    request.ensure_newest(user_row(editor.member).version)
    editor.set_roles(request.roles)
    return user_row(editor.member)


def lock_user(request: LockUser, work: Work) -> UserRow:
    """Lock a user out of the firm and end all their sessions.

    Only the utility may lock a firm's last administrator. Raises UserNotFound, OwnAccount,
    LastAdministrator.
    """
    editor = edit_firm_membership(work, request.person_id, request.firm_id)
    ensure_not_self(work.actor, request.person_id)
    editor.lock()
    return user_row(editor.member)


def end_remembered_sessions(request: EndRememberedSessions, work: Work) -> UserRow:
    editor = edit_firm_membership(work, request.person_id, request.firm_id)
    Account(work, editor.person).end_remembered_sessions()
    return user_row(editor.member)


def unlock_user(request: UnlockUser, work: Work) -> UserRow:
    """Restore a locked user's access to the firm. Raises UserNotFound."""
    editor = edit_firm_membership(work, request.person_id, request.firm_id)
    editor.unlock()
    return user_row(editor.member)


def remove_user(request: RemoveUser, work: Work) -> Nothing:
    """Remove a user from the firm.

    The account is retained, since other firms and signed documents may refer to it. Raises
    UserNotFound, OwnAccount (use `leave_firm` instead), LastAdministrator.
    """
    here, person_id = work.actor.utility, request.person_id
    editors = {
        utility: edit_firm_membership(work, person_id, request.firm_id, utility)
        for utility in sorted({here, *request.also_at})  # the order prevents deadlocks
    }
    ensure_not_self(work.actor, person_id)
    editors.pop(here).end("removed", request.successor_id)
    for editor in editors.values():
        editor.end("removed")
    return Nothing()


def leave_firm(_request: LeaveFirm, work: Work) -> Nothing:
    actor = work.actor
    users.lock_administration(work.session, f"{actor.firm_id}@{actor.utility}")
    member = users.lock_member(work.session, actor.user_id, actor.firm_id, actor.utility)
    MembershipEditor(work, member).end("left")
    return Nothing()


def release_phone(request: ReleasePhone, work: Work) -> UserRow:
    """Remove a firm user's lost phone as a login factor, recording how their identity was verified.

    Refused if the user is also utility staff, since a firm could otherwise gain access to the
    operator portal. A firm cannot do it for a user of several firms, since any inviter could
    otherwise remove the factor that protects the other firms. Raises OnHold, UserNotFound,
    OwnAccount, TwoPersonsNeeded, InOtherFirms.
    """
    editor = edit_firm_membership(work, request.person_id, request.firm_id)
    ensure_not_on_hold(work)
    ensure_not_self(work.actor, request.person_id)
    if staff.is_staff_anywhere(work.session, request.person_id):
        raise TwoPersonsNeeded
    if work.actor.audience == "contractor":
        memberships = users.memberships_of(work.session, request.person_id)
        if {firm_id for firm_id, _ in memberships} - {work.actor.firm_id}:
            raise InOtherFirms
    Account(work, editor.person).release_mobile(request.checked)
    return user_row(editor.member)
