"""Invitations to a firm or to the staff: sent within limits, and good for one place, once."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.norway import mask_phone
from services.identity.accounts.invitation import (
    OPEN_TO_PEOPLE,
    invitation_row,
    join,
    offer_place,
    place_name,
    send_link,
)
from services.identity.catalogue.common_passwords import is_common
from services.identity.contract.errors import (
    AccountExists,
    AlreadyMember,
    FirmNotOpen,
    InvitationForAnother,
    InvitationNotOpen,
    LinkExpired,
    NotApprovedYet,
)
from services.identity.contract.events.invitations import InvitationWithdrawn
from services.identity.contract.operations.invitations import (
    AcceptInvitation,
    BeginJoining,
    ConfirmJoining,
    InviteStaff,
    InviteUser,
    ListInvitations,
    OpenInvitationLink,
    ResendInvitation,
    ResendJoiningCode,
    WithdrawInvitation,
)
from services.identity.contract.types.invitations import (
    InvitationPage,
    InvitationRow,
    Joined,
    JoiningStep,
    OpenInvitation,
)
from services.identity.domain.roles import ensure_administrator, ensure_may_administer_users
from services.identity.login.phone_code import PhoneCode
from services.identity.login.rules.passwords import ensure_good
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Invitation
from services.identity.people.caller import (
    ensure_not_on_hold,
    ensure_owner,
    ensure_stepped_up,
    vouching_utility,
)
from services.identity.people.views import warnings_of
from services.identity.settings import identity_settings
from services.identity.store import firms, hashing, invitations, people, sends, staff, users


def invite_user(request: InviteUser, work: Work) -> InvitationRow:
    """Send a link to the address, for 48 hours; whether it has an account is not told.

    Raises RoleMissing, StepUpNeeded, OnHold, FirmNotFound, NotApprovedYet, FirmNotOpen,
    AlreadyMember, TooManySends.
    """
    firm = _inviting_firm(work, request.firm_id)
    ensure_stepped_up(work)
    ensure_not_on_hold(work)
    if users.is_member(work.session, request.email, firm.firm_id, firm.utility):
        raise AlreadyMember
    return _invite(work, request, firm)


def invite_staff(request: InviteStaff, work: Work) -> InvitationRow:
    """The same to a post at the utility.

    Raises RoleMissing, StepUpNeeded, OnHold, AlreadyMember, TooManySends.
    """
    ensure_administrator(work.actor)
    ensure_stepped_up(work)
    ensure_not_on_hold(work)
    if staff.is_staff(work.session, request.email, work.actor.utility):
        raise AlreadyMember
    return _invite(work, request, None)


def list_invitations(request: ListInvitations, work: Work) -> InvitationPage:
    """Newest first; those to posts at the utility for its administrators. Raises RoleMissing."""
    actor = work.actor
    ensure_may_administer_users(actor)
    firm_id = actor.firm_id if actor.audience == "contractor" else request.firm_id
    if not firm_id:
        ensure_administrator(actor)
    found = invitations.page(
        work.session, actor.utility, firm_id or None, before=request.cursor, limit=request.limit + 1
    )
    shown = found[: request.limit]
    return InvitationPage(
        items=[invitation_row(work, invitation) for invitation in shown],
        next=shown[-1].invitation_id if len(found) > len(shown) else None,
    )


def withdraw_invitation(request: WithdrawInvitation, work: Work) -> InvitationRow:
    """Its link opens nothing any more.

    Raises RoleMissing, InvitationNotFound, InvitationNotOpen.
    """
    invitation = _lock_own(work, request.invitation_id)
    invitation.withdrawn_at = work.now
    work.emit(InvitationWithdrawn(invitation_id=invitation.invitation_id))
    return invitation_row(work, invitation)


def resend_invitation(request: ResendInvitation, work: Work) -> InvitationRow:
    """A new link for 48 hours, one that had run out too; the old one is worth nothing.

    Raises RoleMissing, InvitationNotFound, InvitationNotOpen, FirmNotOpen, TooManySends.
    """
    invitation = _lock_own(work, request.invitation_id)
    pause = timedelta(seconds=identity_settings().resend_seconds)
    sends.ensure_due(work, invitation.sent_at + pause)
    firm = _inviting_firm(work, invitation.firm_id) if invitation.firm_id else None
    send_link(work, invitation, firm)
    return invitation_row(work, invitation)


def open_invitation_link(request: OpenInvitationLink, work: Work) -> OpenInvitation:
    """Whoever holds the link reads that address's mail, so they may know of their own account.

    Raises LinkExpired.
    """
    invitation = invitations.get_open(work.session, request.token, work.now, lock=False)
    return OpenInvitation(
        email=invitation.email,
        place=place_name(work, invitation),
        utility=invitation.utility,
        portal="contractor" if invitation.firm_id else "operator",
        roles=invitation.roles,
        invited_by=invitation.inviter_name,
        expires_at=invitation.expires_at,
        has_account=people.find_by_email(work.session, invitation.email) is not None,
        hint=mask_phone(invitation.mobile) if invitation.mobile else "",
    )


def accept_invitation(request: AcceptInvitation, work: Work) -> Joined:
    """Somebody with an account of that address, logged in with both factors, takes the place.

    A utility's own login is enough for a post at that utility only. Raises StepUpNeeded,
    LinkExpired, InvitationForAnother, FirmNotOpen.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    person = people.get(work.session, work.actor.user_id)
    if person.email.lower() != invitation.email.lower():
        raise InvitationForAnother
    if invitation.firm_id or invitation.utility != vouching_utility(work):
        ensure_owner(work)
    return join(work, invitation, person)


def begin_joining(request: BeginJoining, work: Work) -> JoiningStep:
    """Somebody new names themselves; nothing is enrolled until the code has come back.

    An address that has an account keeps its password and mobile: AccountExists. Raises
    LinkExpired, WeakPassword, TooManySends.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    if people.find_by_email(work.session, invitation.email) is not None:
        raise AccountExists
    ensure_good(request.password, personal=(request.name, invitation.email), common=is_common)
    sends.claim_before_password(work, request.caller.address)
    invitation.password = hashing.hash_password(request.password)
    invitation.name, invitation.mobile = request.name, request.mobile
    invitation.language = request.language
    _code(work, invitation, request.mobile).send()
    shared = users.mobile_in_use(work.session, request.mobile)
    return JoiningStep(
        hint=mask_phone(request.mobile),
        resend_after=identity_settings().resend_seconds,
        warnings=warnings_of(invitation.email, mobile_shared=shared),
    )


def resend_joining_code(request: ResendJoiningCode, work: Work) -> Nothing:
    """Void the old code and send a new one; what was counted stays counted.

    Raises LinkExpired, also before a mobile was named, and TooManySends.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    if invitation.mobile is None:
        raise LinkExpired
    code = _code(work, invitation, invitation.mobile)
    code.ensure_resend_is_due()
    sends.claim_before_password(work, request.caller.address)
    code.send()
    return Nothing()


def confirm_joining(request: ConfirmJoining, work: Work) -> Joined:
    """Address and mobile are proven: the account is made and the place taken.

    Raises LinkExpired, AccountExists when one was made meanwhile, WrongCode, CodeExpired,
    TooManyTries.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    if invitation.mobile is None:
        raise LinkExpired
    _code(work, invitation, invitation.mobile).check(request.code)
    if people.find_by_email(work.session, invitation.email) is not None:
        raise AccountExists
    person = people.create(
        work.session,
        work.now,
        person_id=invitation.person_id,
        name=invitation.name or "",
        email=invitation.email,
        mobile=invitation.mobile,
        password=invitation.password,
        language=invitation.language,
    )
    return join(work, invitation, person)


def _inviting_firm(work: Work, firm_id: str) -> FirmAtUtility:
    """One's own firm, or the one named at the utility, if it may take in people.

    The invitation goes out as the utility's mail: a firm it has not approved sends none, while
    its own staff may invite to one that waits.
    """
    ensure_may_administer_users(work.actor)
    by_firm = work.actor.audience == "contractor"
    own = work.actor.firm_id if by_firm else firm_id
    _, known = firms.get(work.session, own, work.actor.utility)
    if by_firm and known.status != "approved":
        raise NotApprovedYet
    if known.status not in OPEN_TO_PEOPLE:
        raise FirmNotOpen(status=known.status)
    return known


def _invite(
    work: Work, request: InviteUser | InviteStaff, firm: FirmAtUtility | None
) -> InvitationRow:
    invitation, _ = offer_place(work, request.email, request.roles, request.language, firm)
    return invitation_row(work, invitation)


def _lock_own(work: Work, invitation_id: str) -> Invitation:
    """One of those the caller administers, not accepted and not withdrawn."""
    actor = work.actor
    ensure_may_administer_users(actor)
    own_firm = actor.firm_id if actor.audience == "contractor" else None
    invitation = invitations.lock(work.session, invitation_id, actor.utility, firm_id=own_firm)
    if invitation.firm_id is None:
        ensure_administrator(actor)
    state = invitation_row(work, invitation).state
    if state in ("accepted", "withdrawn"):
        raise InvitationNotOpen(state=state)
    return invitation


def _code(work: Work, invitation: Invitation, mobile: str) -> PhoneCode:
    """To the mobile that somebody new has named."""
    return PhoneCode(
        work=work,
        purpose="invitation",
        bound_to=invitation.invitation_id,
        counts_against=f"invitation:{invitation.invitation_id}",
        person_id=invitation.person_id,
        mobile=mobile,
        language=invitation.language,
        utility=invitation.utility,
        cause="stranger",
    )
