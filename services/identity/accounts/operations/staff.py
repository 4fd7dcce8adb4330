"""RPC operations for administering a utility's staff."""

from __future__ import annotations

from services.chassis import ids
from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.norway import end_of_day, start_of_day
from services.identity.accounts.role_history import role_periods
from services.identity.accounts.rules import PHONE_RELEASE_LIFETIME, ensure_not_self
from services.identity.contract.events.standing import PhoneReleaseAsked
from services.identity.contract.operations.staff import (
    AskStaffPhoneRelease,
    ChangeStaffRoles,
    ConfirmStaffPhoneRelease,
    ListRolesOnDay,
    ListStaff,
    ListStaffPhoneReleases,
    LockStaff,
    RemoveStaff,
    UnlockStaff,
)
from services.identity.contract.types.users import (
    PhoneReleaseRow,
    PhoneReleases,
    RolesOnDay,
    StaffPage,
    StaffRow,
)
from services.identity.model.people import PhoneRelease
from services.identity.people.access_changes import edit_staff_position
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold
from services.identity.people.views import staff_row
from services.identity.store import staff


def list_staff(request: ListStaff, work: Work) -> StaffPage:
    shown, cursor = staff.page(work.session, work.actor.utility, request)
    return StaffPage(items=[staff_row(member) for member in shown], next=cursor)


def list_roles_on_day(request: ListRolesOnDay, work: Work) -> RolesOnDay:
    day = request.day or work.now.astimezone(OSLO).date()
    held = [
        each
        for each in role_periods(work.session, work.actor.utility)
        if each.since < end_of_day(day) and (each.until is None or each.until > start_of_day(day))
    ]
    held.sort(key=lambda each: (each.name.casefold(), each.person_id, each.role, each.since))
    return RolesOnDay(day=day, items=held)


def change_staff_roles(request: ChangeStaffRoles, work: Work) -> StaffRow:
    """Replace a staff member's roles, effective from their next session check.

    Raises OnHold, UserNotFound, LastAdministrator, Overtaken.
    """
    editor = edit_staff_position(work, request.person_id)
    ensure_not_on_hold(work)
    request.ensure_newest(staff_row(editor.member).version)
    editor.set_roles(request.roles)
    return staff_row(editor.member)


def lock_staff(request: LockStaff, work: Work) -> StaffRow:
    """Lock a staff member out of the utility and end all their sessions.

    Raises UserNotFound, OwnAccount, LastAdministrator.
    """
    editor = edit_staff_position(work, request.person_id)
    ensure_not_self(work.actor, request.person_id)
    editor.lock()
    return staff_row(editor.member)


def unlock_staff(request: UnlockStaff, work: Work) -> StaffRow:
    """Restore a locked staff member's access. Raises UserNotFound."""
    editor = edit_staff_position(work, request.person_id)
    editor.unlock()
    return staff_row(editor.member)


def remove_staff(request: RemoveStaff, work: Work) -> Nothing:
    """Remove a person from the staff without deleting the account.

    Raises UserNotFound, OwnAccount, LastAdministrator.
    """
    editor = edit_staff_position(work, request.person_id)
    ensure_not_self(work.actor, request.person_id)
    editor.end("removed", request.successor_id)
    return Nothing()


def ask_staff_phone_release(request: AskStaffPhoneRelease, work: Work) -> PhoneReleaseRow:
    """Request removal of a staff member's lost phone, recording how their identity was verified.

    The staff member is notified at once by email and phone. Nothing changes until a second
    administrator confirms. Raises OnHold, UserNotFound, OwnAccount.
    """
    person = edit_staff_position(work, request.person_id).person
    ensure_not_on_hold(work)
    ensure_not_self(work.actor, request.person_id)
    release = PhoneRelease(
        release_id=ids.new_id(),
        person_id=request.person_id,
        utility=work.actor.utility,
        asked_by=work.actor.user_id,
        asker_name=work.actor.name,
        checked=request.checked,
        asked_at=work.now,
        expires_at=work.now + PHONE_RELEASE_LIFETIME,
    )
    work.session.add(release)
    Account(work, person).notify_owner(
        PhoneReleaseAsked,
        release_id=release.release_id,
        mobile=person.mobile,
        checked=request.checked,
    )
    return _release_row(release, person.name, work.actor.user_id)


def list_staff_phone_releases(_request: ListStaffPhoneReleases, work: Work) -> PhoneReleases:
    """List lost-phone requests awaiting a second administrator, oldest first."""
    waiting = staff.waiting_phone_releases(work.session, work.actor.utility, work.now)
    return PhoneReleases(
        items=[_release_row(release, name, work.actor.user_id) for release, name in waiting]
    )


def confirm_staff_phone_release(request: ConfirmStaffPhoneRelease, work: Work) -> Nothing:
    """Confirm a lost-phone request as the second administrator, removing the old mobile number.

    Raises OnHold, ReleaseNotFound, OwnAccount if the caller is the requester or the phone's owner,
    and UserNotFound if the owner has left the staff.
    """
    ensure_not_on_hold(work)
    release = staff.lock_phone_release(
        work.session, request.release_id, work.actor.utility, work.now
    )
    ensure_not_self(work.actor, release.asked_by, release.person_id)
    editor = edit_staff_position(work, release.person_id)
    release.confirmed_by, release.confirmed_at = work.actor.user_id, work.now
    Account(work, editor.person).release_mobile(release.checked)
    return Nothing()


def _release_row(release: PhoneRelease, name: str, reader: str) -> PhoneReleaseRow:
    return PhoneReleaseRow(
        release_id=release.release_id,
        person_id=release.person_id,
        name=name,
        asked_by=release.asker_name,
        asked_at=release.asked_at,
        expires_at=release.expires_at,
        checked=release.checked,
        own=reader in (release.asked_by, release.person_id),
    )
