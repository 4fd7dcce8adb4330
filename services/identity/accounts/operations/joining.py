"""RPC operations with which an invitee without an account joins."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.norway import mask_phone
from services.identity.accounts.invitation import (
    join,
)
from services.identity.catalogue.common_passwords import is_common
from services.identity.contract.errors import (
    AccountExists,
    LinkExpired,
)
from services.identity.contract.operations.invitations import (
    BeginJoining,
    ConfirmJoining,
    ConfirmJoiningAndLogIn,
    JoinWithoutMobile,
    ResendJoiningCode,
)
from services.identity.contract.types.invitations import (
    Joined,
    JoinedWithoutFactor,
    JoiningStep,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.phone_code import PhoneCode
from services.identity.login.rules.passwords import validate_password
from services.identity.model.people import Invitation, Person
from services.identity.people.views import warnings_of
from services.identity.settings import identity_settings
from services.identity.store import hashing, invitations, people, sends, users


def begin_joining(request: BeginJoining, work: Work) -> JoiningStep:
    """Store a new invitee's name, password and mobile number, and send an SMS code.

    No account is created until the code is confirmed. Raises AccountExists, so that an existing
    account's credentials are never replaced, and LinkExpired, WeakPassword, TooManySends.
    """
    invitation = invitations.get_open(work.session, request.token, work.now)
    if people.find_by_email(work.session, invitation.email) is not None:
        raise AccountExists
    validate_password(request.password, personal=(request.name, invitation.email), common=is_common)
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
    """Replace the invitee's SMS code with a new one. Failed attempts are not reset.

    Raises LinkExpired, also if no mobile number has been given yet, and TooManySends.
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
    return _create_account(work, _verified(request, work))[1]


def confirm_joining_and_log_in(request: ConfirmJoiningAndLogIn, work: Work) -> OpenedSession:
    person, joined = _create_account(work, _verified(request, work))
    context = LoginContext(joined.portal, joined.utility, joined.firm_id)
    return PendingLogin.complete(work, person, context, request.caller, "sms")


def join_without_mobile(request: JoinWithoutMobile, work: Work) -> JoinedWithoutFactor:
    """Create the account. The invitation proves the mailbox, so no enrolment link is mailed."""
    invitation = invitations.get_open(work.session, request.token, work.now)
    validate_password(request.password, personal=(request.name, invitation.email), common=is_common)
    invitation.password = hashing.hash_password(request.password)
    invitation.name, invitation.mobile, invitation.language = request.name, None, request.language
    person, joined = _create_account(work, invitation)
    context = LoginContext(joined.portal, joined.utility, joined.firm_id)
    attempt, login = PendingLogin.start(work, person, context, "enrol_app")
    return JoinedWithoutFactor(joined=joined, attempt=attempt, proof=login.issue_proof())


def _verified(request: ConfirmJoining | ConfirmJoiningAndLogIn, work: Work) -> Invitation:
    invitation = invitations.get_open(work.session, request.token, work.now)
    if invitation.mobile is None:
        raise LinkExpired
    _code(work, invitation, invitation.mobile).check(request.code)
    return invitation


def _create_account(work: Work, invitation: Invitation) -> tuple[Person, Joined]:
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
    return person, join(work, invitation, person)


def _code(work: Work, invitation: Invitation, mobile: str) -> PhoneCode:
    """Return the SMS challenge for a new invitee's mobile number."""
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
