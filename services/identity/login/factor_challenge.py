"""Second-factor verification for all methods, with throttling of failed attempts."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Literal, Self

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.errors import PasskeyRefused, WrongCode
from services.identity.contract.events.factors import RecoveryCodeUsed
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.types.enums import FactorMethod, Portal
from services.identity.login.model.sessions import LoginAttempt
from services.identity.login.passkey_exchange import PasskeyExchange
from services.identity.login.phone_code import PhoneCode
from services.identity.login.store import factors, totps
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.caller import own_session
from services.identity.store import guards, people, sends


@dataclass(frozen=True)
class FactorChallenge:
    """A second-factor challenge for one login attempt or step-up.

    Codes and passkey responses are bound to the challenge and are invalid for any other.
    """

    work: Work
    purpose: Literal["login", "step_up"]
    bound_to: str
    person: Person
    portal: Portal
    utility: str
    mobile: str | None
    """The number that SMS codes are sent to: the registered one, or the one being enrolled."""
    enrolling: bool = False
    by_owner: bool = True
    """False if only an SSO provider's email claim identifies the account.

    Failures are then counted separately, so they cannot lock out the owner.
    """

    @classmethod
    def of_login(cls, work: Work, attempt: LoginAttempt, person: Person) -> Self:
        return cls(
            work=work,
            purpose="login",
            bound_to=attempt.attempt_id,
            person=person,
            portal=attempt.portal,
            utility=attempt.utility,
            mobile=person.mobile if attempt.next == "factor" else attempt.new_mobile,
            enrolling=attempt.next == "enrol_mobile",
            by_owner=attempt.link is None,
        )

    @classmethod
    def of_caller(cls, work: Work) -> Self:
        """Create a step-up challenge for the caller's session. Raises SessionEnded."""
        session = own_session(work)
        person = people.get(work.session, session.person_id)
        return cls(
            work=work,
            purpose="step_up",
            bound_to=session.session_id,
            person=person,
            portal=session.portal,
            utility=session.utility,
            mobile=person.mobile,
        )

    @property
    def phone_code(self) -> PhoneCode:
        cause: sends.Cause = "named" if self.enrolling else "owner"
        return PhoneCode(
            work=self.work,
            purpose="enrolment" if self.enrolling else self.purpose,
            bound_to=self.bound_to,
            counts_against=self._throttle_key(guards.code_subject(self.person.person_id)),
            person_id=self.person.person_id,
            mobile=self.mobile or "",
            language=self.person.language,
            utility=self.utility,
            cause=cause if self.by_owner else "stranger",
        )

    @property
    def passkey(self) -> PasskeyExchange:
        """The WebAuthn challenge and response handler for this login attempt or step-up."""
        return PasskeyExchange(self.work, self.person, self.portal, self.purpose, self.bound_to)

    def verify(self, method: FactorMethod, answer: str) -> None:
        """Verify and consume a code or passkey response.

        Raises WrongCode, CodeExpired, PasskeyRefused or TooManyTries, each of which commits the
        failure count, and InvalidRequest for a method that is not set up. A throttled attempt
        writes nothing, so it is cheap to reject.
        """
        available = factors.available_factors(self.work.session, self.person.person_id, self.portal)
        if method not in available:
            raise InvalidRequest(errors=[FieldError(field="method", code="not_set_up")])
        with self._refusals_recorded():
            _CHECKS[method](self, answer)

    def verify_new_mobile(self, code: str) -> None:
        """Verify the code sent to the number being enrolled. Raises the same errors as `verify`."""
        with self._refusals_recorded():
            self.phone_code.check(code)

    @contextmanager
    def _refusals_recorded(self) -> Iterator[None]:
        """Record a wrong code or passkey in the person's audit log."""
        try:
            yield
        except WrongCode, PasskeyRefused:
            refused = LoginRefused(
                person_id=self.person.person_id, portal=self.portal, why="factor"
            )
            self.work.emit(refused, utility=self.utility)
            raise

    def _check_sms(self, code: str) -> None:
        self.phone_code.check(code)

    def _check_totp(self, code: str) -> None:
        session, now, person_id = self.work.session, self.work.now, self.person.person_id
        with guards.counted_try(session, self._throttle_key(guards.code_subject(person_id)), now):
            totps.use(session, person_id, code, now)

    def _check_passkey(self, answer: str) -> None:
        """Verify a passkey, counting failures separately so that code guessing cannot block it."""
        subject = self._throttle_key(guards.passkey_subject(self.person.person_id))
        with guards.counted_try(self.work.session, subject, self.work.now):
            self.passkey.use(answer)

    def _check_recovery_code(self, code: str) -> None:
        session, now, person_id = self.work.session, self.work.now, self.person.person_id
        with guards.counted_try(session, self._throttle_key(guards.code_subject(person_id)), now):
            factors.use_recovery_code(session, person_id, code, now)
        left = factors.recovery_codes_left(session, person_id)
        Account(self.work, self.person).notify_owner(
            RecoveryCodeUsed, utility=self.utility, left=left, portal=self.portal
        )

    def _throttle_key(self, subject: str) -> str:
        """Return `subject` as the throttling key, or a separate key during SSO account linking."""
        return subject if self.by_owner else f"linking-{subject}"


_CHECKS: dict[FactorMethod, Callable[[FactorChallenge, str], None]] = {
    "sms": FactorChallenge._check_sms,
    "totp": FactorChallenge._check_totp,
    "passkey": FactorChallenge._check_passkey,
    "recovery": FactorChallenge._check_recovery_code,
}
