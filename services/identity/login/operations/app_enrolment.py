"""RPC operations that enrol an authenticator app at login, instead of a mobile number."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.settings import settings
from services.identity.contract.errors import LinkExpired, LoginExpired, LoginNotAllowed
from services.identity.contract.events.factors import FactorChanged
from services.identity.contract.operations.login import BeginAppEnrolment, ConfirmAppEnrolment
from services.identity.contract.types.factors import NewTotp
from services.identity.contract.types.login import OpenedSession
from services.identity.login.pending_login import PendingLogin
from services.identity.login.rules import totp
from services.identity.login.store import at_rest, devices, passkeys, totps
from services.identity.people.account import Account
from services.identity.people.rules.lifetimes import MOBILE_CHANGE_HOLD
from services.identity.settings import identity_settings
from services.identity.store import guards


def begin_app_enrolment(request: BeginAppEnrolment, work: Work) -> NewTotp:
    """Generate a key, or return this login's key again so that a reload keeps the QR code valid."""
    login = _resume(request, work)
    person = login.person
    found = totps.of_person(work.session, person.person_id)
    if found is not None and found.begun_at == login.attempt.created_at:
        key = at_rest.decrypt(person.person_id, found.sealed_key)
    else:
        key = totp.new_key()
        totps.begin(work.session, person.person_id, key, login.attempt.created_at)
    issuer = identity_settings().issuer
    return NewTotp(secret=key, uri=totp.provisioning_uri(key, account=person.email, issuer=issuer))


def confirm_app_enrolment(request: ConfirmAppEnrolment, work: Work) -> OpenedSession:
    """Activate the app. On an account that has been used, sensitive actions then wait 24 hours."""
    login = _resume(request, work)
    person_id, utility = login.person.person_id, login.attempt.utility
    with guards.counted_try(work.session, guards.code_subject(person_id), work.now):
        totps.use(work.session, person_id, request.code, work.now, first=True)
    account = Account(work, login.person)
    if devices.any_known(work.session, person_id):
        account.person.held_until = work.now + MOBILE_CHANGE_HOLD
    account.end_sessions("credentials_changed")
    account.notify_owner(FactorChanged, utility=utility, change="totp_added", name="")
    return login.open_session(request.caller, "totp")


def _resume(request: BeginAppEnrolment | ConfirmAppEnrolment, work: Work) -> PendingLogin:
    """Load the login, and lock its account, which must still have no second factor."""
    login = PendingLogin.resume(work, request.attempt)
    if login.attempt.next == "factor":
        raise LoginExpired
    if not login.proves_address(request.proof):
        raise LinkExpired
    person_id = Account.lock(work, login.person.person_id).person.person_id
    if login.person.mobile and settings().has_sms:
        raise LoginExpired  # another login has enrolled it meanwhile
    app = totps.of_person(work.session, person_id)
    if app and (app.confirmed_at or app.begun_at > login.attempt.created_at):
        raise LoginExpired  # the key belongs to a later login
    if passkeys.of_person(work.session, person_id):
        raise LoginNotAllowed  # the app would bypass the other portal's passkey
    return login
