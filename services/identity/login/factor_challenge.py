"""The second factor, whichever it is, asked for and checked against everything that was counted."""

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
    """What a login, or a session that steps up, asks of a person.

    A code or a passkey's answer is bound to it, and worth nothing at another.
    """

    work: Work
    purpose: Literal["login", "step_up"]
    bound_to: str
    person: Person
    portal: Portal
    utility: str
    mobile: str | None
    """Where codes go: the registered number, or the one to be enrolled."""
    enrolling: bool = False
    by_owner: bool = True
    """False while nobody has shown that the account is theirs: a login provider stated its
    address. What fails then is counted apart, and holds the owner back nowhere."""

    @classmethod
    def of_login(cls, work: Work, attempt: LoginAttempt, person: Person) -> Self:
        """The second half of a login."""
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
        """Once more, inside the caller's session. Raises SessionEnded."""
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
        """The code by SMS."""
        cause: sends.Cause = "named" if self.enrolling else "owner"
        return PhoneCode(
            work=self.work,
            purpose="enrolment" if self.enrolling else self.purpose,
            bound_to=self.bound_to,
            counts_against=self._counted(guards.codes_of(self.person.person_id)),
            person_id=self.person.person_id,
            mobile=self.mobile or "",
            language=self.person.language,
            utility=self.utility,
            cause=cause if self.by_owner else "stranger",
        )

    @property
    def passkey(self) -> PasskeyExchange:
        """The challenge to the person's passkeys."""
        return PasskeyExchange(self.work, self.person, self.portal, self.purpose, self.bound_to)

    def verify(self, method: FactorMethod, answer: str) -> None:
        """Passes when it is right, and uses it up.

        Raises WrongCode, CodeExpired, PasskeyRefused, TooManyTries, all kept; a method the person
        has not set up is refused as the field `method`. A try that was not let through writes
        nothing: repeating it costs an attacker more than us.
        """
        available = factors.available_factors(self.work.session, self.person.person_id, self.portal)
        if method not in available:
            raise InvalidRequest(errors=[FieldError(field="method", code="not_set_up")])
        with self._refusals_recorded():
            _CHECKS[method](self, answer)

    def verify_new_mobile(self, code: str) -> None:
        """The code that was sent to the number to be enrolled. Raises as `verify` does."""
        with self._refusals_recorded():
            self.phone_code.check(code)

    @contextmanager
    def _refusals_recorded(self) -> Iterator[None]:
        """A factor that was compared and wrong shows in the person's trail."""
        try:
            yield
        except (WrongCode, PasskeyRefused):
            refused = LoginRefused(
                person_id=self.person.person_id, portal=self.portal, why="factor"
            )
            self.work.emit(refused, utility=self.utility)
            raise

    def _check_sms(self, code: str) -> None:
        self.phone_code.check(code)

    def _check_totp(self, code: str) -> None:
        session, now, person_id = self.work.session, self.work.now, self.person.person_id
        with guards.counted_try(session, self._counted(guards.codes_of(person_id)), now):
            totps.use(session, person_id, code, now)

    def _check_passkey(self, answer: str) -> None:
        """Counted apart: it cannot be guessed, so guesses at codes must not keep its owner out."""
        subject = self._counted(f"passkey:{self.person.person_id}")
        with guards.counted_try(self.work.session, subject, self.work.now):
            self.passkey.use(answer)

    def _check_recovery_code(self, code: str) -> None:
        session, now, person_id = self.work.session, self.work.now, self.person.person_id
        with guards.counted_try(session, self._counted(guards.codes_of(person_id)), now):
            factors.use_recovery_code(session, person_id, code, now)
        left = factors.recovery_codes_left(session, person_id)
        Account(self.work, self.person).tell_owner(
            RecoveryCodeUsed, utility=self.utility, left=left, portal=self.portal
        )

    def _counted(self, subject: str) -> str:
        """What failures count against, of the subject they would count against for the owner."""
        return subject if self.by_owner else f"linking-{subject}"


_CHECKS: dict[FactorMethod, Callable[[FactorChallenge, str], None]] = {
    "sms": FactorChallenge._check_sms,
    "totp": FactorChallenge._check_totp,
    "passkey": FactorChallenge._check_passkey,
    "recovery": FactorChallenge._check_recovery_code,
}
