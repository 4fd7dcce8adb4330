"""Periodic tasks for inactive accounts and expired records."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.identity.accounts import store
from services.identity.api_keys import store as api_keys
from services.identity.contract.events.privacy import InactivityWarned
from services.identity.firms.store import addresses, enhetsregisteret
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
from services.identity.settings import usual_inactivity
from services.identity.store import guards, invitations, registrations, sends, staff


def deactivate_inactive(work: Work) -> int:
    """Warn, deactivate and erase inactive accounts; return the number affected.

    The periods are those of each person's utilities.
    """
    personal_data.forget_told_late(work.session, work.now)
    usual = usual_inactivity()
    erased = store.find_deactivated(work.session, work.now, usual)
    for person in erased:
        Account(work, person).erase(personal_data.utility_of(work.session, person.person_id))
    deactivated = store.find_warned(work.session, work.now, usual)
    for person in deactivated:
        Account(work, person).deactivate(personal_data.utility_of(work.session, person.person_id))
    unused = store.find_unused(work.session, work.now, usual)
    for person in unused:
        person.warned_at = work.now
        days = store.rest_days_of(work.session, person, usual)
        Account(work, person).tell_owner(
            InactivityWarned,
            utility=personal_data.utility_of(work.session, person.person_id),
            rests_at=work.now + timedelta(days=days),
        )
    return len(erased) + len(deactivated) + len(unused)


def erase_due(work: Work) -> int:
    """Delete expired codes, login attempts, counters, cached lookups and sessions; return the
    count.
    """
    forgetting = (
        addresses.forget_over,
        codes.forget_expired,
        attempts.forget_over,
        passkeys.forget_challenges,
        mobile_changes.forget_over,
        resets.forget_over,
        devices.forget_unseen,
        registrations.forget_over,
        sends.forget_old,
        guards.forget_quiet,
        sessions.forget_old,
        enhetsregisteret.forget_old,
        api_keys.forget_old,
        provider_logins.forget_over,
        invitations.forget_half_joined,
        invitations.forget_over,
        staff.forget_phone_releases,
    )
    return sum(forget(work.session, work.now) for forget in forgetting)
