"""RPC operations for two-factor login."""

from __future__ import annotations

from typing import Literal

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.errors import (
    LinkExpired,
    LoginExpired,
    WrongLogin,
)
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.operations.login import (
    AskLoginPasskey,
    BeginLogin,
    BeginMobileEnrolment,
    CompleteFactor,
    ConfirmMobileEnrolment,
    GetLoginOptions,
    ResendCode,
)
from services.identity.contract.types.factors import PasskeyOptions
from services.identity.contract.types.login import LoginOptions, LoginStep, OpenedSession
from services.identity.login.admission import why_locked
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.store import devices
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.memberships import may_use_portal
from services.identity.settings import identity_settings
from services.identity.store import guards, hashing, people, sends, utilities
from services.identity.store.guards import password_subject


def get_login_options(request: GetLoginOptions, work: Work) -> LoginOptions:
    utility, settings = utilities.get(work.session, request.utility), identity_settings()
    for_firms = request.portal == "contractor"
    own_url = utility.contractor_url if for_firms else utility.operator_url
    return LoginOptions(
        passkey=own_url.rstrip("/") in ("", settings.url_of(request.portal)),
        remember_days=utilities.remember_days(work.session, utility.utility) if for_firms else 0,
        ansattporten=for_firms and settings.ansattporten_of(utility.utility) is not None,
    )


def begin_login(request: BeginLogin, work: Work) -> LoginStep:
    """Verify the password, start a login attempt and send an SMS code or a mobile enrolment link.

    An unknown address, a wrong password and lack of access to the portal all do the same work and
    raise WrongLogin. Failures from a known browser are counted separately and never disable the
    password. While an address is throttled the password is not compared, because hashing costs 80
    ms. Raises TooManySends, and says why an account is locked, only after a correct password.
    """
    utilities.get(work.session, request.utility)
    person = people.find_by_email(work.session, request.email)
    known_browser = _is_known_browser(request, work, person)
    subject = password_subject(request.email, "known-password" if known_browser else "password")
    right = guards.is_open(work.session, subject, work.now) and hashing.matches(
        person.password if person else None, request.password
    )
    may_try = guards.claim(work.session, subject, work.now, disables=not known_browser) is not None
    if person is None or not (may_try and right and may_use_portal(work, person, request.portal)):
        locked = why_locked(work, person, request.portal) if person and may_try and right else None
        _record_refusal(request, work, person, "password" if may_try and not locked else "locked")
        raise locked or WrongLogin
    guards.record_success(work.session, subject, work.now)
    context = LoginContext(
        request.portal,
        request.utility,
        request.firm_id,
        secret=request.attempt,
        remember=request.remember,
        prefer_passkey=request.prefer_passkey,
    )
    return PendingLogin.begin(work, person, context)


def resend_code(request: ResendCode, work: Work) -> Nothing:
    """Replace the login attempt's SMS code with a new one.

    Failed attempts are not reset. Raises LoginExpired, TooManySends.
    """
    challenge = PendingLogin.resume(work, request.attempt).challenge
    if challenge.mobile is None:
        raise LoginExpired
    challenge.phone_code.resend()
    return Nothing()


def ask_login_passkey(request: AskLoginPasskey, work: Work) -> PasskeyOptions:
    """Create a passkey challenge for a login.

    Raises LoginExpired, and PasskeyRefused without a passkey.
    """
    return PendingLogin.resume(work, request.attempt, "factor").challenge.passkey.options_for_use()


def complete_factor(request: CompleteFactor, work: Work) -> OpenedSession:
    """Verify the second factor and open a session with a new secret.

    Raises WrongCode, CodeExpired, PasskeyRefused, TooManyTries, LoginExpired, and InvalidRequest
    for a method that is not set up.
    """
    login = PendingLogin.resume(work, request.attempt, "factor")
    login.challenge.verify(request.method, request.code)
    return login.open_session(request.caller, request.method)


def begin_mobile_enrolment(request: BeginMobileEnrolment, work: Work) -> Nothing:
    """Verify the token emailed during this login and send a code to the new mobile number.

    A wrong token, or one from another login, raises LinkExpired. The number can be changed until it
    is confirmed. Also raises LoginExpired, TooManySends.
    """
    login = PendingLogin.resume(work, request.attempt, "enrol_mobile")
    if not login.proves_address(request.proof):
        raise LinkExpired
    if login.person.mobile is not None:
        raise LoginExpired
    sends.claim_new_number(work, login.person.person_id)
    login.attempt.new_mobile = request.mobile
    login.challenge.phone_code.send()
    return Nothing()


def confirm_mobile_enrolment(request: ConfirmMobileEnrolment, work: Work) -> OpenedSession:
    """Verify the code, enrol the mobile number, notify the owner by email and open a session.

    Raises WrongCode, CodeExpired, TooManyTries, and LoginExpired, also if another number was
    enrolled meanwhile.
    """
    login = PendingLogin.resume(work, request.attempt, "enrol_mobile")
    login.challenge.verify_new_mobile(request.code)
    account = Account.lock(work, login.attempt.person_id)
    mobile = login.attempt.new_mobile
    if account.person.mobile is not None or mobile is None:
        raise LoginExpired
    account.end_sessions("credentials_changed")
    account.set_mobile(mobile, login.attempt.utility)
    return login.open_session(request.caller, "sms")


def _is_known_browser(request: BeginLogin, work: Work, person: Person | None) -> bool:
    name = request.caller.known_as
    return bool(name) and devices.is_known(work.session, person.person_id if person else "", name)


def _record_refusal(
    request: BeginLogin, work: Work, person: Person | None, why: Literal["password", "locked"]
) -> None:
    """Record a failed login in the audit log, with equal timing for unknown addresses."""
    if person is None:
        address = password_subject(request.email).removeprefix("password:")[:32]
        work.record(
            "login_refused.unknown",
            chain=f"address:{address}",
            facts={"portal": request.portal, "why": why},
            utility=request.utility,
        )
        return
    refused = LoginRefused(person_id=person.person_id, portal=request.portal, why=why)
    work.emit(refused, utility=request.utility)
