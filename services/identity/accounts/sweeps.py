"""Periodic tasks for inactive accounts and expired records."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import Event
from services.identity.accounts import store
from services.identity.api_keys import store as api_keys
from services.identity.contract.events.privacy import InactivityWarned, PersonDeactivated
from services.identity.firms.store import addresses
from services.identity.login.store import (
    attempts,
    codes,
    devices,
    mobile_changes,
    passkeys,
    provider_logins,
    resets,
    sessions,
)
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.rights import rights_of
from services.identity.people.store import personal_data
from services.identity.settings import default_inactivity
from services.identity.store import (
    enhetsregisteret,
    guards,
    invitations,
    people,
    registrations,
    sends,
    staff,
)


def deactivate_inactive(work: Work) -> int:
    """Warn, deactivate and erase inactive accounts; return the number affected.

    The periods are those of each person's utilities.
    """
    personal_data.scrub_late_events(work.session, work.now)
    defaults = default_inactivity()
    erased = store.find_deactivated(work.session, work.now, defaults)
    for person in erased:
        Account(work, person).erase(personal_data.utility_of(work.session, person.person_id))
    deactivated = store.find_warned(work.session, work.now, defaults)
    for person in deactivated:
        if store.is_needed(work.session, person):  # perhaps since a colleague's turn just now
            person.warned_at = None
            continue
        _notify(work, person, PersonDeactivated)
        Account(work, person).deactivate(personal_data.utility_of(work.session, person.person_id))
    unused = store.find_unused(work.session, work.now, defaults)
    for person in unused:
        person.warned_at = work.now
        days = timedelta(days=store.days_until_deactivation(work.session, person, defaults))
        is_staff = not people.firms_of(work.session, person.person_id)
        _notify(work, person, InactivityWarned, rests_at=work.now + days, is_staff=is_staff)
    return len(erased) + len(deactivated) + len(unused)


def _notify(work: Work, person: Person, event: type[Event], **facts: object) -> None:
    """Notify the owner, unless they have no access left that they could want to retain."""
    if held := rights_of(work.session, person.person_id):
        Account(work, person).notify_owner(event, utility=next(iter(held)).utility, **facts)


def publish_marked_people(work: Work) -> int:
    """Publish the people whom a migration has marked, in one batch; return the count."""
    marked = personal_data.lock_people(work.session, Person.needs_publishing)
    for person in marked:
        person.needs_publishing = False
        Account(work, person).publish(personal_data.utility_of(work.session, person.person_id))
    return len(marked)


def erase_due(work: Work) -> int:
    """Delete expired codes, login attempts, counters, lookups and sessions; return the count."""
    purges = (
        addresses.purge_expired,
        codes.purge_expired,
        attempts.purge_expired,
        passkeys.purge_challenges,
        mobile_changes.purge_expired,
        resets.purge_expired,
        devices.purge_expired,
        registrations.purge_expired,
        sends.purge_old,
        guards.purge_idle,
        sessions.purge_old,
        enhetsregisteret.purge_old,
        api_keys.purge_old,
        provider_logins.purge_expired,
        invitations.clear_unverified_details,
        invitations.purge_expired,
        staff.purge_phone_releases,
    )
    return sum(purge(work.session, work.now) for purge in purges)
