"""Changes to a user account, with the resulting notifications and session revocations."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Literal, Self

from services.chassis.db import ended_sessions
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Event
from services.identity.catalogue.common_passwords import is_common
from services.identity.contract.events.factors import FactorChange, FactorChanged, PasswordChanged
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from services.identity.contract.events.secrets import MobileEnrolled
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.events.standing import PhoneReleased
from services.identity.contract.types.people import FirmPlace, StaffPost
from services.identity.login.model.sessions import LoginSession
from services.identity.login.rules.passwords import validate_password
from services.identity.login.store import (
    ansattporten_links,
    attempts,
    factors,
    passkeys,
    resets,
    sessions,
    totps,
)
from services.identity.model.people import Person
from services.identity.model.practice import Practice
from services.identity.people import rights
from services.identity.people.rules.acting import Acting
from services.identity.people.rules.lifetimes import MOBILE_CHANGE_HOLD
from services.identity.people.store import personal_data
from services.identity.store import calendars, firms, hashing, people, practices, staff

ERASED = "–"
EndReason = Literal["logged_out", "ended_elsewhere", "expired", "credentials_changed", "locked"]


class Account:
    """A user account being changed.

    Changes are published, and the owner is notified at their existing email address or mobile.
    """

    def __init__(self, work: Work, person: Person) -> None:
        self.work = work
        self.person = person

    @classmethod
    def lock(cls, work: Work, person_id: str) -> Self:
        """Reload and lock a person's account."""
        return cls(work, people.lock(work.session, person_id))

    def notify_owner[E: Event](
        self, event: type[E], *, utility: str | None = None, **facts: Any
    ) -> None:
        """Publish an event for the account owner, with their email address and language."""
        person = self.person
        self.work.emit(
            event(
                person_id=person.person_id, email=person.email, language=person.language, **facts
            ),
            utility=utility,
        )

    def publish(self, utility: str, successor_id: str = "") -> None:
        """Publish the person's present details and rights as `PersonChanged`.

        Every change of a right ends here. Each service, this one too, then releases what the person
        may no longer hold.
        """
        session = self.work.session
        session.flush()
        person = people.lock(session, self.person.person_id)
        person.revision += 1
        rights.release(self.work, person.person_id)
        memberships = people.firms_of(session, person.person_id)
        positions = people.positions_of(session, person.person_id)
        changed = PersonChanged(
            person_id=person.person_id,
            revision=person.revision,
            name=person.name,
            email=person.email,
            mobile=person.mobile,
            language=person.language,
            firm_ids=sorted({member.firm.firm_id for member in memberships}),
            staff_of=[position.utility for position in positions],
            staff_roles=sorted({role for position in positions for role in position.roles}),
            active=person.active,
            firms=[
                FirmPlace(
                    firm_id=member.firm.firm_id,
                    utility=member.firm.utility,
                    roles=list(member.membership.roles),
                    merged=firms.list_merged_into(session, member.firm),
                )
                for member in memberships
            ],
            posts=[
                StaffPost(utility=position.utility, roles=list(position.roles))
                for position in positions
            ],
            successor_id=successor_id,
        )
        self.work.emit(changed, utility=utility)

    def end_sessions(self, why: EndReason, *, keep: str = "") -> None:
        """End the person's practice, and their sessions except the one whose id is `keep`."""
        self.end_practice()
        session = self.work.session
        for open_session in sessions.of_person(session, self.person.person_id, self.work.now):
            if open_session.session_id != keep:
                end_session(self.work, open_session, why)

    def end_remembered_sessions(self) -> None:
        """End the person's sessions on remembered devices, and the practice, wherever it runs."""
        self.end_practice()
        for session in sessions.of_person(self.work.session, self.person.person_id, self.work.now):
            if session.remembered:
                end_session(self.work, session, "ended_elsewhere")

    def end_practice(self) -> None:
        """Close the person's practice sandbox, whose sessions belong to fictional accounts."""
        if practice := practices.lock_of(self.work.session, self.person.person_id):
            close_practice(self.work, practice)

    def end_access(
        self, why: EndReason, *, keep: str = "", membership: Acting | None = None
    ) -> None:
        """End all of the person's lasting access, except the session whose id is `keep`.

        With `membership`, the calendar feeds of the person's other memberships remain.
        """
        attempts.invalidate_all(self.work.session, self.person.person_id, self.work.now)
        self.end_sessions(why, keep=keep)
        self.end_derived_access(membership)

    def end_derived_access(self, membership: Acting | None) -> None:
        """End what a login created and what works without one. Add any new kind of it here."""
        calendars.delete_of(self.work.session, self.person.person_id, membership)
        self.end_practice()

    def change_factor(self, change: FactorChange, name: str = "") -> None:
        """Handle a changed second factor: end the other sessions and email the owner."""
        self.end_sessions("credentials_changed", keep=self.work.actor.session_id)
        self.notify_owner(FactorChanged, change=change, name=name)

    def set_mobile(self, mobile: str, utility: str) -> None:
        """Set a new mobile number, notify the old one and block sensitive actions for 24 hours."""
        person, old = self.person, self.person.mobile
        person.mobile, person.mobile_changed_at = mobile, self.work.now
        person.held_until = self.work.now + MOBILE_CHANGE_HOLD
        self.notify_owner(MobileEnrolled, utility=utility, old_mobile=old)
        self.publish(utility)

    def release_mobile(self, checked: str) -> None:
        """Remove a lost phone's number and all other second factors, and end all access.

        The owner enrols a new mobile with a token emailed at the next login, so the lost phone and
        the password together no longer give access.
        """
        person, old = self.person, self.person.mobile
        had_app = totps.of_person(self.work.session, person.person_id) is not None
        factors.remove_all(self.work.session, person.person_id)
        staff.delete_waiting_phone_releases(self.work.session, person.person_id)
        self.end_access("credentials_changed")
        if old is None:
            facts = {"person_id": person.person_id, "checked": checked}
            self.work.record("phone_released", chain=f"person:{person.person_id}", facts=facts)
            if had_app:
                self.notify_owner(FactorChanged, change="totp_removed", name="")
            return
        person.mobile, person.mobile_changed_at = None, self.work.now
        self.notify_owner(PhoneReleased, old_mobile=old, checked=checked)
        self.publish(self.work.actor.utility)

    def set_password(
        self, password: str, *, how: Literal["changed", "reset"], utility: str, keep: str = ""
    ) -> None:
        """Set a new password, invalidate reset links and end all access but the session `keep`.

        Logins that need no password are revoked too, since an intruder may have added one. Notifies
        the owner's email address and mobile. Raises WeakPassword.
        """
        person = self.person
        validate_password(password, personal=(person.name, person.email), common=is_common)
        person.password = hashing.hash_password(password)
        resets.invalidate_links(self.work.session, person.person_id, self.work.now)
        passkeys.require_password(self.work.session, person.person_id)
        ansattporten_links.remove(self.work.session, person.person_id)
        self.end_access("credentials_changed", keep=keep)
        self.notify_owner(PasswordChanged, utility=utility, how=how, mobile=person.mobile)

    def deactivate(self, utility: str) -> None:
        """Deactivate an inactive account, blocking login until an administrator reactivates it."""
        self.person.active, self.person.deactivated_at = False, self.work.now
        resets.invalidate_links(self.work.session, self.person.person_id, self.work.now)
        self.end_access("locked")
        self.publish(utility)

    def reactivate(self) -> None:
        """Undo a deactivation, and restart the period of inactivity. The caller publishes it."""
        person = self.person
        person.active, person.seen_at = person.erased_at is None, self.work.now
        person.deactivated_at = person.warned_at = None

    def erase(self, utility: str) -> None:
        """Anonymise the account and publish `PersonErased`, so that services delete its data.

        The audit log retains the id and the actor names recorded at the time.
        """
        work, person = self.work, self.person
        self.end_access("locked")
        for player, sandbox in practices.players_of(work.session, person.person_id):
            Account(work, player).erase(sandbox)
        personal_data.erase(work.session, person)
        personal_data.scrub_events(work.session, person.person_id, person.email)
        person.name = ERASED
        person.email = f"{person.person_id}@erased.invalid"
        person.mobile = person.password = person.mobile_changed_at = None
        person.active, person.erased_at = False, work.now
        person.revision += 1
        rights.release(work, person.person_id)
        work.emit(
            PersonErased(person_id=person.person_id, revision=person.revision), utility=utility
        )


def close_practice(work: Work, practice: Practice) -> None:
    """End a sandbox and all access to it. A periodic task erases it later."""
    practice.ended_at = work.now
    practices.end_api_keys(work.session, practice)
    there = replace(work, actor=Actor.system("identity", practice.utility))
    for person in practices.people_in(work.session, practice):
        person.active = False  # the owner may have added a passkey to the account
        Account(there, person).end_access("locked")


def end_session(work: Work, session: LoginSession, why: EndReason) -> None:
    """End a session, revoke its service tokens and publish `SessionEnded`."""
    session.ended_at = work.now
    ended_sessions.end(work.session, session.session_id, work.now)
    work.emit(
        SessionEnded(
            person_id=session.person_id,
            session_id=session.session_id,
            portal=session.portal,
            why=why,
        ),
        utility=session.utility,
    )
