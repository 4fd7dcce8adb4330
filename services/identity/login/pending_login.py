"""A login in progress, from the first factor until the session is opened."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from typing import Self

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.keyed_hash import same
from services.chassis.norway import mask_phone
from services.chassis.seal import seal
from services.chassis.settings import settings
from services.identity.contract.errors import LoginExpired, TooManySends
from services.identity.contract.events.factors import DeviceSeen
from services.identity.contract.events.secrets import LinkIssued
from services.identity.contract.events.sessions import SessionOpened
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import Portal, Proof
from services.identity.contract.types.login import LoginStep, OpenedSession
from services.identity.login.factor_challenge import FactorChallenge
from services.identity.login.model.sessions import LoginAttempt, LoginSession
from services.identity.login.provider_account import ProviderLink, link_account
from services.identity.login.rules.factors import methods_to_offer
from services.identity.login.store import attempts, devices, factors, sessions
from services.identity.model.base import LoginStage
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.memberships import (
    Memberships,
    may_use_portal,
    opened_session,
    usable_memberships,
)
from services.identity.people.rules.acting import Acting, initial_firm, initial_utility
from services.identity.people.rules.lifetimes import ATTEMPT, SessionLimits, session_limits
from services.identity.settings import identity_settings
from services.identity.store import people, sends, utilities

MAX_DEVICE_LENGTH = 200


@dataclass(frozen=True)
class LoginContext:
    """The portal, utility and preselected firm of a login."""

    portal: Portal
    utility: str
    firm_id: str = ""
    vouched_by: str = ""
    """The utility whose SSO provider supplied the first factor; empty for a password login."""
    link: ProviderLink | None = None
    """The SSO account to link once the second factor proves ownership of the portal account."""
    secret: str = field(default="", repr=False)
    """Secret that identifies the login attempt; generated if empty."""
    remember: bool = False
    """Whether the user asked to stay logged in on this device."""
    prefer_passkey: bool = True
    """Whether a user with a passkey gets an SMS code only on request."""


@dataclass(frozen=True)
class PendingLogin:
    """A login whose first factor is verified and whose second factor will open a session."""

    work: Work
    attempt: LoginAttempt
    person: Person

    @classmethod
    def begin(cls, work: Work, person: Person, context: LoginContext) -> LoginStep:
        """Start the second step of a login by sending an SMS code or an enrolment link.

        Raises TooManySends.
        """
        available = factors.available_factors(work.session, person.person_id, context.portal)
        methods = methods_to_offer(context.portal, available)
        enrolment: LoginStage = "enrol_mobile" if settings().has_sms else "enrol_app"
        stage: LoginStage = "factor" if methods else enrolment
        secret, login = cls.start(work, person, context, stage)
        withheld = context.prefer_passkey and "passkey" in methods
        if not methods:
            login._send_enrolment_link()
        elif "sms" in methods and not withheld:
            login._send_first_code(alone=set(methods) == {"sms"})
        return LoginStep(
            attempt=secret,
            next=stage,
            methods=methods,
            hint=mask_phone(person.mobile or "") if "sms" in methods and not context.link else "",
            resend_after=identity_settings().resend_seconds,
            code_withheld=withheld,
        )

    @classmethod
    def complete(
        cls, work: Work, person: Person, context: LoginContext, caller: Caller, method: Proof
    ) -> OpenedSession:
        """Open a session for a user who has given both factors in one step."""
        _, login = cls.start(work, person, context)
        work.session.flush()
        return login.open_session(caller, method)

    @classmethod
    def start(
        cls, work: Work, person: Person, context: LoginContext, stage: LoginStage = "factor"
    ) -> tuple[str, Self]:
        """Store a new login attempt; return its cookie secret and the pending login."""
        secret = context.secret or ids.secret()
        attempt = LoginAttempt(
            attempt_id=ids.new_id(),
            secret_hash=attempts.secret_hash(secret),
            person_id=person.person_id,
            portal=context.portal,
            utility=context.utility,
            firm_id=context.firm_id,
            vouched_by=context.vouched_by,
            link=context.link.model_dump() if context.link else None,
            next=stage,
            remember=context.remember and context.portal == "contractor",
            created_at=work.now,
            expires_at=work.now + ATTEMPT,
        )
        work.session.add(attempt)
        return secret, cls(work, attempt, person)

    @classmethod
    def resume(cls, work: Work, secret: str, stage: LoginStage | None = None) -> Self:
        """Lock and load the active login for a cookie secret, optionally requiring a stage.

        Raises LoginExpired, and TooManyTries if a concurrent request is using the same login.
        """
        attempt = attempts.lock(work.session, secret, work.now, next=stage)
        return cls(work, attempt, people.get(work.session, attempt.person_id))

    @property
    def challenge(self) -> FactorChallenge:
        """The second-factor challenge of this login."""
        return FactorChallenge.of_login(self.work, self.attempt, self.person)

    def issue_proof(self) -> str:
        """Return a new enrolment token. Give it only to someone who controls the mailbox."""
        token = ids.secret()
        self.attempt.proof_hash = attempts.proof_hash(self.attempt.attempt_id, token)
        return token

    def proves_address(self, token: str) -> bool:
        """Return whether `token` is the enrolment token emailed during this login."""
        given = attempts.proof_hash(self.attempt.attempt_id, token)
        return self.attempt.proof_hash is not None and same(self.attempt.proof_hash, given)

    def open_session(self, caller: Caller, method: Proof) -> OpenedSession:
        """Complete the login attempt and open a session with a new secret.

        Raises LoginExpired if the user has lost access to the portal meanwhile.
        """
        work, attempt, person = self.work, self.attempt, self.person
        if attempt.link:
            link_account(work, person, ProviderLink.model_validate(attempt.link))
        if not may_use_portal(work, person, attempt.portal, vouched_by=attempt.vouched_by):
            raise LoginExpired
        attempt.done_at = person.seen_at = work.now
        person.warned_at = None
        secret = ids.secret()
        session = self._create_session(secret, caller.device)
        if attempt.vouched_by and method != "provider":
            session.stepped_up_at = work.now
        opened = SessionOpened(
            person_id=person.person_id,
            session_id=session.session_id,
            portal=session.portal,
            method=method,
            device=session.device,
            remembered_until=session.ends_at if session.remembered else None,
        )
        work.emit(opened, utility=session.utility)
        known_as = self._recognise_device(session, caller.known_as)
        return opened_session(work, session, person, secret, known_as=known_as)

    def _create_session(self, secret: str, device: str) -> LoginSession:
        attempt, now = self.attempt, self.work.now
        memberships = usable_memberships(self.work, attempt.person_id, attempt.vouched_by)
        acting = self._initial_acting(memberships)
        limits = session_limits(
            attempt.portal, people.roles_at(memberships.positions, acting.utility)
        )
        days = self._days_to_remember(acting.utility)
        if days:
            limits = SessionLimits(idle=timedelta(days=days), total=timedelta(days=days))
        session = LoginSession(
            session_id=ids.new_id(),
            secret_hash=sessions.secret_hash(secret),
            person_id=attempt.person_id,
            portal=attempt.portal,
            utility=acting.utility,
            firm_id=acting.firm_id,
            vouched_by=attempt.vouched_by,
            device=device[:MAX_DEVICE_LENGTH],
            remembered=days > 0,
            opened_at=now,
            seen_at=now,
            idle_until=now + limits.idle,
            ends_at=now + limits.total,
        )
        self.work.session.add(session)
        return session

    def _days_to_remember(self, utility: str) -> int:
        if not self.attempt.remember:
            return 0
        return utilities.remember_days(self.work.session, utility, lock=True)

    def _initial_acting(self, memberships: Memberships) -> Acting:
        attempt = self.attempt
        if attempt.portal == "operator":
            return initial_utility(
                [position.utility for position in memberships.positions], attempt.utility
            )
        firms = [Acting(member.firm.utility, member.firm.firm_id) for member in memberships.firms]
        return initial_firm(firms, attempt.utility, attempt.firm_id)

    def _recognise_device(self, session: LoginSession, known_as: str) -> str:
        """Return the device id to store in the browser's cookie (decision 0010).

        Notifies the owner of a new browser, unless it is the account's first.
        """
        work, person_id = self.work, self.person.person_id
        if known_as and devices.touch(work.session, person_id, known_as, work.now):
            return known_as
        first = not devices.any_known(work.session, person_id)
        name = known_as or ids.secret()
        devices.add(work.session, person_id, name, work.now)
        if not first:
            Account(work, self.person).notify_owner(
                DeviceSeen,
                utility=session.utility,
                device=session.device,
                portal=session.portal,
                seen_at=work.now,
            )
        return name

    def _send_first_code(self, *, alone: bool) -> None:
        """Send the login's first SMS code automatically.

        If the send is rate-limited, the login continues provided that the user has another factor.
        """
        try:
            self.challenge.phone_code.send()
        except TooManySends:
            if alone:
                raise

    def _send_enrolment_link(self) -> None:
        """Email the enrolment token, so that a password alone cannot enrol a factor."""
        attempt, person, token = self.attempt, self.person, self.issue_proof()
        page = "app" if attempt.next == "enrol_app" else "mobil"
        sends.claim_mail(self.work, person.email, "stranger" if attempt.link else "owner")
        link = LinkIssued(
            person_id=person.person_id,
            purpose="enrolment",
            portal=attempt.portal,
            email=person.email,
            path=f"/logg-inn/{page}?bevis={{token}}",
            sealed_token=seal(token),
            expires_at=attempt.expires_at,
            language=person.language,
        )
        self.work.emit(link, utility=attempt.utility)
