"""RPC operations for rate-limited, single-use invitations to a firm or to a utility's staff."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.norway import mask_phone
from services.identity.accounts.invitation import (
    JOINABLE_STATUSES,
    create_invitation,
    invitation_row,
    join,
    organisation_name,
    send_link,
)
from services.identity.contract.errors import (
    AlreadyMember,
    FirmNotOpen,
    InvitationForAnother,
    InvitationNotOpen,
    NotApprovedYet,
)
from services.identity.contract.events.invitations import InvitationWithdrawn
from services.identity.contract.operations.invitations import (
    AcceptInvitation,
    InviteStaff,
    InviteUser,
    ListInvitations,
    OpenInvitationLink,
    ResendInvitation,
    WithdrawInvitation,
)
from services.identity.contract.types.invitations import (
    InvitationPage,
    InvitationRow,
    Joined,
    OpenInvitation,
)
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Invitation
from services.identity.people.caller import (
    ensure_not_on_hold,
    ensure_owner,
    sso_only_utility,
)
from services.identity.settings import identity_settings
from services.identity.store import firms, invitations, people, sends, staff, users


def invite_user(request: InviteUser, work: Work) -> InvitationRow:
    """Email a 48-hour invitation to a firm, without revealing whether the address has an account.

    Raises OnHold, FirmNotFound, NotApprovedYet, FirmNotOpen, AlreadyMember, TooManySends.
    """
    firm = _inviting_firm(work, request.firm_id)
    ensure_not_on_hold(work)
    if users.is_member(work.session, request.email, firm.firm_id, firm.utility):
        raise AlreadyMember
    return _invite(work, request, firm)


def invite_staff(request: InviteStaff, work: Work) -> InvitationRow:
    """Email a 48-hour invitation to join the utility's staff.

    Raises OnHold, AlreadyMember, TooManySends.
    """
    ensure_not_on_hold(work)
    if staff.is_staff(work.session, request.email, work.actor.utility):
        raise AlreadyMember
    return _invite(work, request, None)


def list_invitations(request: ListInvitations, work: Work) -> InvitationPage:
    """List invitations, newest first.

    Staff invitations require a utility administrator.
    """
    actor = work.actor
    firm_id = actor.firm_id if actor.audience == "contractor" else request.firm_id
    if not firm_id:
        actor.ensure_role("administrator")
    found = invitations.page(
        work.session, actor.utility, firm_id or None, before=request.cursor, limit=request.limit + 1
    )
    shown, cursor = paginate(found, request.limit, lambda last: last.invitation_id)
    return InvitationPage(
        items=[invitation_row(work, invitation) for invitation in shown],
        next=cursor,
    )


def withdraw_invitation(request: WithdrawInvitation, work: Work) -> InvitationRow:
    invitation = _lock_invitation(work, request.invitation_id)
    invitation.withdrawn_at = work.now
    work.emit(InvitationWithdrawn(invitation_id=invitation.invitation_id))
    return invitation_row(work, invitation)


def resend_invitation(request: ResendInvitation, work: Work) -> InvitationRow:
    """Send a new 48-hour link for an open or expired invitation, invalidating the old link.

    Raises InvitationNotFound, InvitationNotOpen, FirmNotOpen, TooManySends.
    """
    invitation = _lock_invitation(work, request.invitation_id)
    pause = timedelta(seconds=identity_settings().resend_seconds)
    sends.ensure_due(work, invitation.sent_at + pause)
    firm = _inviting_firm(work, invitation.firm_id) if invitation.firm_id else None
    send_link(work, invitation, firm)
    return invitation_row(work, invitation)


def open_invitation_link(request: OpenInvitationLink, work: Work) -> OpenInvitation:
    """Return the invitation for a link token. Raises LinkExpired.

    The link proves access to the mailbox, so the response may reveal whether the address has an
    account.
    """
    invitation = invitations.get_open(work.session, request.token, work.now, lock=False)
    return OpenInvitation(
        email=invitation.email,
        place=organisation_name(work, invitation),
        utility=invitation.utility,
        portal="contractor" if invitation.firm_id else "operator",
        roles=invitation.roles,
        invited_by=invitation.inviter_name,
        expires_at=invitation.expires_at,
        has_account=people.find_by_email(work.session, invitation.email) is not None,
        hint=mask_phone(invitation.mobile) if invitation.mobile else "",
        language=invitation.language,
    )


def accept_invitation(request: AcceptInvitation, work: Work) -> Joined:
    """Accept an invitation as the logged-in owner of the invited address.

    Requires a two-factor login; an SSO login suffices only for a staff invitation from the same
    utility. Raises StepUpNeeded, LinkExpired, InvitationForAnother, FirmNotOpen.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    person = people.get(work.session, work.actor.user_id)
    if person.email.lower() != invitation.email.lower():
        raise InvitationForAnother
    if invitation.firm_id or invitation.utility != sso_only_utility(work):
        ensure_owner(work)
    return join(work, invitation, person)


def _inviting_firm(work: Work, firm_id: str) -> FirmAtUtility:
    """Return the firm to invite to: the caller's own, or `firm_id` for staff.

    Invitations are sent in the utility's name, so an unapproved firm cannot send any. Staff may
    invite users to a firm that is awaiting approval.
    """
    by_firm = work.actor.audience == "contractor"
    own = work.actor.firm_id if by_firm else firm_id
    _, known = firms.get(work.session, own, work.actor.utility)
    if by_firm and known.status != "approved":
        raise NotApprovedYet
    if known.status not in JOINABLE_STATUSES:
        raise FirmNotOpen(status=known.status)
    return known


def _invite(
    work: Work, request: InviteUser | InviteStaff, firm: FirmAtUtility | None
) -> InvitationRow:
    invitation, _ = create_invitation(work, request.email, request.roles, request.language, firm)
    return invitation_row(work, invitation)


def _lock_invitation(work: Work, invitation_id: str) -> Invitation:
    """Lock an invitation that the caller administers and that is neither accepted nor withdrawn."""
    actor = work.actor
    own_firm = actor.firm_id if actor.audience == "contractor" else None
    invitation = invitations.lock(work.session, invitation_id, actor.utility, firm_id=own_firm)
    if invitation.firm_id is None:
        actor.ensure_role("administrator")
    state = invitation_row(work, invitation).state
    if state in ("accepted", "withdrawn"):
        raise InvitationNotOpen(state=state)
    return invitation
