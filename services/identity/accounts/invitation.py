"""Send, display and accept invitations to a firm or to a utility's staff."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.seal import seal
from services.identity.accounts.rules import INVITATION_LIFETIME, state_of_invitation
from services.identity.contract.errors import FirmNotOpen
from services.identity.contract.events.invitations import (
    InvitationAccepted,
    InvitationSent,
    InvitationWithdrawn,
)
from services.identity.contract.types.enums import Language
from services.identity.contract.types.invitations import InvitationRow, Joined
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Invitation, Person
from services.identity.people.access_changes import MembershipEditor
from services.identity.people.account import Account
from services.identity.people.store.personal_data import utility_of
from services.identity.people.views import warnings_of
from services.identity.store import (
    firms,
    invitations,
    people,
    sends,
    staff,
    users,
    utilities,
)

JOINABLE_STATUSES = ("waiting", "approved")


def create_invitation(
    work: Work, email: str, roles: Sequence[str], language: Language, firm: FirmAtUtility | None
) -> tuple[Invitation, str]:
    """Email an invitation to `firm`, or to the utility's staff if None; return it with its token.

    Replaces an open invitation for the same address and firm. Does the same work whether or not the
    address has an account. Raises TooManySends.
    """
    utility, firm_id = work.actor.utility, firm.firm_id if firm else None
    for replaced in invitations.withdraw_to(work.session, email, firm_id, utility, work.now):
        work.emit(InvitationWithdrawn(invitation_id=replaced))
    account = people.find_by_email(work.session, email)
    if account and account.deactivated_at and not utility_of(work.session, account.person_id):
        Account(work, account).reactivate()  # it has no administrator who could unlock it
    invitation = Invitation(
        invitation_id=ids.new_id(),
        utility=utility,
        firm_id=firm_id,
        email=email,
        roles=sorted(set(roles)),
        language=language,
        invited_by=work.actor.user_id,
        inviter_name=work.actor.name,
        token_hash="",
        created_at=work.now,
        person_id=account.person_id if account else ids.new_id(),
    )
    token = send_link(work, invitation, firm)
    work.session.add(invitation)
    work.session.flush()
    return invitation, token


def send_link(work: Work, invitation: Invitation, firm: FirmAtUtility | None) -> str:
    """Email a new invitation link and return its token, invalidating the previous link.

    Raises TooManySends.
    """
    sends.claim_invitation(work, f"{invitation.firm_id or 'staff'}@{invitation.utility}")
    sends.claim_mail(work, invitation.email, "named")
    token = ids.secret()
    invitation.token_hash = invitations.token_hash(token)
    invitation.sent_at, invitation.undelivered_at = work.now, None
    invitation.expires_at = work.now + INVITATION_LIFETIME
    sent = InvitationSent(
        invitation_id=invitation.invitation_id,
        person_id=invitation.person_id,
        firm_id=invitation.firm_id or "",
        place=firm.name if firm else organisation_name(work, invitation),
        roles=list(invitation.roles),
        inviter=work.actor.name,
        portal="contractor" if firm else "operator",
        email=invitation.email,
        path="/invitasjon/{token}",
        sealed_token=seal(token),
        expires_at=invitation.expires_at,
        language=invitation.language,
    )
    work.emit(sent, utility=invitation.utility)
    return token


def join(work: Work, invitation: Invitation, person: Person) -> Joined:
    """Accept the invitation and create the membership, unless it already exists.

    Raises FirmNotOpen.
    """
    firm_id, utility, session = invitation.firm_id, invitation.utility, work.session
    invitation.accepted_at, invitation.person_id = work.now, person.person_id
    invitation.name = invitation.mobile = invitation.password = None
    if firm_id:
        _, known = firms.get(session, firm_id, utility)
        if known.status not in JOINABLE_STATUSES:
            raise FirmNotOpen(status=known.status)
        if not users.is_member(session, person.email, firm_id, utility):
            people.join_firm(session, person.person_id, firm_id, utility, invitation.roles)
            member = users.lock_member(session, person.person_id, firm_id, utility)
            MembershipEditor(work, member).publish("joined")
    elif not staff.is_staff(session, person.email, utility):
        people.join_staff(session, person.person_id, utility, invitation.roles)
        MembershipEditor(work, staff.lock_member(session, person.person_id, utility)).publish(
            "joined"
        )
    accepted = InvitationAccepted(
        invitation_id=invitation.invitation_id, person_id=person.person_id
    )
    work.emit(accepted, utility=utility)
    return Joined(
        portal="contractor" if firm_id else "operator",
        place=organisation_name(work, invitation),
        firm_id=firm_id or "",
        utility=utility,
    )


def invitation_row(work: Work, invitation: Invitation) -> InvitationRow:
    """Build the inviter's view of an invitation, the same for known and new addresses."""
    return InvitationRow(
        invitation_id=invitation.invitation_id,
        email=invitation.email,
        roles=invitation.roles,
        firm_id=invitation.firm_id or "",
        firm_name=organisation_name(work, invitation),
        invited_by=invitation.inviter_name,
        sent_at=invitation.sent_at,
        expires_at=invitation.expires_at,
        state=state_of_invitation(
            accepted=invitation.accepted_at is not None,
            withdrawn=invitation.withdrawn_at is not None,
            undelivered=invitation.undelivered_at is not None,
            expires_at=invitation.expires_at,
            at=work.now,
        ),
        warnings=warnings_of(invitation.email),
    )


def organisation_name(work: Work, invitation: Invitation) -> str:
    if invitation.firm_id is None:
        return utilities.get(work.session, invitation.utility).name
    return firms.get(work.session, invitation.firm_id, invitation.utility)[1].name
