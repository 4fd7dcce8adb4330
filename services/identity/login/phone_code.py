"""Sending, resending and verification of one-time SMS codes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.seal import seal
from services.chassis.settings import settings
from services.identity.contract.events.secrets import CodeIssued, CodePurpose
from services.identity.contract.types.enums import Language
from services.identity.login.rules.codes import LIFETIME, new_code
from services.identity.login.store import codes
from services.identity.settings import identity_settings
from services.identity.store import guards, sends


@dataclass(frozen=True)
class PhoneCode:
    """An SMS code challenge for one mobile number, valid only for its purpose and `bound_to`."""

    work: Work
    purpose: CodePurpose
    bound_to: str
    """Id of the code's login attempt, session, registration, invitation or mobile change."""
    counts_against: str
    """Throttling key for wrong guesses, shared across codes and attempts."""
    person_id: str
    mobile: str
    language: Language
    utility: str
    cause: sends.Cause

    def send(self) -> None:
        """Send a new code, invalidating the previous one. Failed attempts are not reset.

        Raises TooManySends, and InvalidRequest for a foreign number or a site without SMS.
        """
        if not settings().has_sms:
            raise InvalidRequest(errors=[FieldError(field="mobile", code="no_sms")])
        if not self.mobile.startswith(identity_settings().sms_prefixes):
            raise InvalidRequest(errors=[FieldError(field="mobile", code="mobile_invalid")])
        sends.claim_sms(self.work, self.mobile, self.cause)
        code = new_code()
        codes.save(self.work.session, self.purpose, self.bound_to, code, self.work.now)
        self.work.emit(
            CodeIssued(
                person_id=self.person_id,
                purpose=self.purpose,
                mobile=self.mobile,
                sealed_code=seal(code),
                expires_at=self.work.now + LIFETIME,
                language=self.language,
            ),
            utility=self.utility,
        )

    def resend(self) -> None:
        """Send a new code if the resend interval has passed. Raises TooManySends."""
        self.ensure_resend_is_due()
        self.send()

    def ensure_resend_is_due(self) -> None:
        """Raise TooManySends if the previous code was sent within the resend interval."""
        issued_at = codes.issued_at(self.work.session, self.purpose, self.bound_to)
        if issued_at is not None:
            pause = timedelta(seconds=identity_settings().resend_seconds)
            sends.ensure_due(self.work, issued_at + pause)

    def check(self, code: str) -> None:
        """Verify and consume the code.

        Raises TooManyTries, CodeExpired or WrongCode, each of which commits the failure count.
        """
        session, now = self.work.session, self.work.now
        with guards.counted_try(session, self.counts_against, now):
            codes.check(session, self.purpose, self.bound_to, code, now)
