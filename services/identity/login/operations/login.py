"""Logging in with two factors."""

from __future__ import annotations

from typing import Literal

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.errors import (
    BlockedByFirm,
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
    ResendCode,
)
from services.identity.contract.types.factors import PasskeyOptions
from services.identity.contract.types.login import LoginStep, OpenedSession
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.store import devices
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.memberships import may_use_portal
from services.identity.store import guards, hashing, people, sends, utilities
from services.identity.store.guards import password_subject


def begin_login(request: BeginLogin, work: Work) -> LoginStep:
    """A right password opens an attempt and sends an SMS code, or the link to enrol a mobile.

    Failures in a browser the account knows are counted apart, and never disable the password.
    Unknown, wrong and without standing at the portal: the same work, the same WrongLogin. While an
    address has to wait, known or not, the password is not compared: hashing costs 80 ms.
    Raises TooManySends and BlockedByFirm after a right password, and only then.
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
        _record_refusal(request, work, person, "password" if may_try else "locked")
        if may_try and right and _is_blocked_by_firm(request, work, person):
            raise BlockedByFirm
        raise WrongLogin
    guards.record_success(work.session, subject, work.now)
    context = LoginContext(request.portal, request.utility, request.firm_id, secret=request.attempt)
    return PendingLogin.begin(work, person, context)


def resend_code(request: ResendCode, work: Work) -> Nothing:
    """Void the old code and send a new one, to the mobile the login is about.

    What was counted stays counted. Raises LoginExpired and TooManySends.
    """
    challenge = PendingLogin.resume(work, request.attempt).challenge
    if challenge.mobile is None:
        raise LoginExpired
    challenge.phone_code.resend()
    return Nothing()


def ask_login_passkey(request: AskLoginPasskey, work: Work) -> PasskeyOptions:
    """A challenge for this login. Raises LoginExpired, and PasskeyRefused without a passkey."""
    return PendingLogin.resume(work, request.attempt, "factor").challenge.passkey.options_for_use()


def complete_factor(request: CompleteFactor, work: Work) -> OpenedSession:
    """The right second factor opens a session with a fresh secret.

    Raises WrongCode, CodeExpired, PasskeyRefused, TooManyTries, LoginExpired; a method the person
    has not set up is refused as the field `method`.
    """
    login = PendingLogin.resume(work, request.attempt, "factor")
    login.challenge.verify(request.method, request.code)
    return login.open_session(request.caller, request.method)


def begin_mobile_enrolment(request: BeginMobileEnrolment, work: Work) -> Nothing:
    """With the proof e-mailed at this very login, send a code to the new mobile.

    A password alone, or a proof from another login, enrols nothing: LinkExpired. Another number
    may be named until one is confirmed. Raises LoginExpired and TooManySends.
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
    """The mobile is registered, the e-mail address is told, and the session opens.

    Raises WrongCode, CodeExpired, TooManyTries, LoginExpired (also when the person got a mobile in
    another way meanwhile).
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


def _is_blocked_by_firm(request: BeginLogin, work: Work, person: Person | None) -> bool:
    """Asked of one who proved the password and has no open place: it costs a guesser no query."""
    if person is None or not person.active or request.portal != "contractor":
        return False
    return people.is_blocked_in_firm(work.session, person.person_id)


def _record_refusal(
    request: BeginLogin, work: Work, person: Person | None, why: Literal["password", "locked"]
) -> None:
    """The failed try goes into the trail, for unknown addresses too: the same work."""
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
