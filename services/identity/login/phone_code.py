"""A one-time code by SMS: the one way to send it, to send another, and to check it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.seal import seal
from services.identity.contract.events.secrets import CodeIssued, CodePurpose
from services.identity.contract.types.enums import Language
from services.identity.login.rules.codes import LIFETIME, new_code
from services.identity.login.store import codes
from services.identity.settings import identity_settings
from services.identity.store import guards, sends


@dataclass(frozen=True)
class PhoneCode:
    """A code for one phone, bound to what it was asked for and worth nothing anywhere else."""

    work: Work
    purpose: CodePurpose
    bound_to: str
    """The id of the login, session, registration, invitation or change it is for."""
    counts_against: str
    """What wrong guesses are counted against, whichever code or attempt they were made with."""
    person_id: str
    mobile: str
    language: Language
    utility: str
    cause: sends.Cause

    def send(self) -> None:
        """A new code; an earlier one is void. What was counted stays counted.

        Raises TooManySends, and InvalidRequest for a number abroad.
        """
        if not self.mobile.startswith(identity_settings().sms_prefixes):
            raise InvalidRequest(errors=[FieldError(field="mobile", code="mobile_invalid")])
        sends.claim_sms(self.work, self.mobile, self.cause)
        code = new_code()
        codes.keep(self.work.session, self.purpose, self.bound_to, code, self.work.now)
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
        """The same, when somebody did not get the first."""
        self.ensure_resend_is_due()
        self.send()

    def ensure_resend_is_due(self) -> None:
        """A minute between a code and the next. Raises TooManySends."""
        issued_at = codes.issued_at(self.work.session, self.purpose, self.bound_to)
        if issued_at is not None:
            pause = timedelta(seconds=identity_settings().resend_seconds)
            sends.ensure_due(self.work, issued_at + pause)

    def check(self, code: str) -> None:
        """Passes when the code is right. Raises TooManyTries, CodeExpired, WrongCode, all kept."""
        session, now = self.work.session, self.work.now
        with guards.counted_try(session, self.counts_against, now):
            codes.check(session, self.purpose, self.bound_to, code, now)
