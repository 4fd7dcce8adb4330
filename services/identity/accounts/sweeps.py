"""Periodic tasks for inactive accounts and expired records."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.identity.accounts import store
from services.identity.api_keys import store as api_keys
from services.identity.contract.events.privacy import InactivityWarned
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
from services.identity.people.account import Account
from services.identity.people.store import personal_data
from services.identity.settings import default_inactivity
from services.identity.store import (
    enhetsregisteret,
    guards,
    invitations,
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
        Account(work, person).deactivate(personal_data.utility_of(work.session, person.person_id))
    unused = store.find_unused(work.session, work.now, defaults)
    for person in unused:
        person.warned_at = work.now
        days = store.days_until_deactivation(work.session, person, defaults)
        Account(work, person).notify_owner(
            InactivityWarned,
            utility=personal_data.utility_of(work.session, person.person_id),
            rests_at=work.now + timedelta(days=days),
        )
    return len(erased) + len(deactivated) + len(unused)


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
