"""What identity does by the clock."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import clock, ids
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Actor
from services.chassis.seal import seal
from services.identity import practice
from services.identity.account import Account, end_session
from services.identity.contract.errors import (
    NoLoginProvider,
    ProviderUnavailable,
    TooManySends,
)
from services.identity.contract.events.api_keys import ApiKeyExpiring
from services.identity.contract.events.practice import PracticeErased
from services.identity.contract.events.privacy import InactivityWarned
from services.identity.contract.events.qualifications import QualificationEnding
from services.identity.contract.events.secrets import LinkIssued
from services.identity.domain.api_keys import WARNED_BEFORE
from services.identity.domain.lifetimes import PASSWORD_RESET
from services.identity.domain.login_provider import CHECKED_EVERY
from services.identity.domain.practice import ERASED_AFTER, last_night
from services.identity.domain.qualifications import reminder_due
from services.identity.firm_record import FirmRecord, apply_registry_answer
from services.identity.model import Person, ResetRequest
from services.identity.places import may_use_portal
from services.identity.provider_account import apply_recheck, get_provider, token_owner
from services.identity.settings import identity_settings, usual_inactivity
from services.identity.store import (
    addresses,
    api_keys,
    at_rest,
    attempts,
    codes,
    devices,
    enhetsregisteret,
    firms,
    guards,
    inactivity,
    invitations,
    login_provider,
    login_sessions,
    mobile_changes,
    passkeys,
    people,
    personal_data,
    practices,
    provider_logins,
    qualifications,
    registrations,
    resets,
    sends,
    staff,
)
from services.identity.views import qualification_event

log = logger(__name__)
SYSTEM = Actor.system("identity")


def send_reset_links(work: Work) -> int:
    """Mail links for forgotten passwords; how many requests were taken.

    An address nobody has, or with too many mails today, gets none. Who asks again within a minute
    gets no second mail: it would void the link of the first, which is on its way.
    """
    requests = resets.take_requests(work.session)
    for request in requests:
        person = people.find_by_email(work.session, request.email)
        if person is None or not may_use_portal(work, person, request.portal):
            continue
        if not resets.has_new_link(work.session, person.person_id, work.now):
            _send_reset_link(work, request, person)
    return len(requests)


def _send_reset_link(work: Work, request: ResetRequest, person: Person) -> None:
    token = ids.secret()
    try:
        sends.claim_mail(work, person.email, "stranger")
    except TooManySends:
        return
    link = LinkIssued(
        person_id=person.person_id,
        purpose="password_reset",
        portal=request.portal,
        email=person.email,
        path="/nytt-passord?kode={token}",
        sealed_token=seal(token),
        expires_at=work.now + PASSWORD_RESET,
        language=person.language,
    )
    work.emit(link, utility=request.utility)
    resets.create_link(work.session, person.person_id, request.utility, token, work.now)


def expire_sessions(work: Work) -> int:
    """End sessions idle too long or too old, and tell the other services; how many."""
    overdue = login_sessions.lock_overdue(work.session, work.now)
    for session in overdue:
        end_session(work, session, "expired")
    return len(overdue)


def recheck_provider_accounts() -> int:
    """Recheck one logged-in staff member at the login provider, outside any transaction.

    An outage or a fault of our client changes nothing. Returns the number of accounts checked.
    """
    with begin(SYSTEM) as work:
        account = provider_logins.next_due(work.session, work.now - CHECKED_EVERY, work.now)
        if account is None:
            return 0
        account.checked_at = work.now
        issuer, subject, utility = account.issuer, account.subject, account.utility
        sealed = account.sealed_token
    try:
        result = _refresh(issuer, utility, at_rest.decrypt(token_owner(issuer, subject), sealed))
    except ProviderUnavailable:
        log.warning("provider_not_rechecked", utility=utility)
        return 0
    with begin(SYSTEM) as work:
        account = provider_logins.lock_account(work.session, issuer, subject, utility)
        if account is not None and account.sealed_token == sealed:  # else a newer login decides
            apply_recheck(work, account, result)
    return 1


def _refresh(issuer: str, utility: str, token: str) -> login_provider.Recheck:
    """A token counts as expired when its issuer is no longer configured."""
    try:
        provider = get_provider(utility)
    except NoLoginProvider:
        if any(each.utility == utility for each in identity_settings().oidc_providers):
            login_provider.report_fault(utility, "OIDC_CLIENT_SECRETS", "no secret is set")
        return "expired"
    return login_provider.ask_again(provider, token) if provider.issuer == issuer else "expired"


def look_up_waiting() -> int:
    """Ask the register about a firm taken at its word, or not asked about for long.

    One firm, asked for outside any transaction; 0 when none is due or the register is away.
    """
    with begin(SYSTEM) as work:
        orgnr = firms.next_unchecked(work.session, work.now, skip=enhetsregisteret.paused_firms())
        answer = enhetsregisteret.recent_answer(work.session, orgnr, work.now) if orgnr else None
    if orgnr is None:
        return 0
    if answer is None:
        answer = enhetsregisteret.ask(orgnr)
    if answer.source == "unavailable":
        return 0
    with begin(SYSTEM) as work:
        enhetsregisteret.save_answer(work.session, answer, work.now)
        apply_registry_answer(work, answer)
    return 1


def remind_firms(work: Work) -> int:
    """Ask firms once a year whether what the utility knows of them is still right.

    One e-mail a month until somebody presses its button; how many were sent.
    """
    sent = 0
    for firm, known in firms.lock_unconfirmed(work.session, work.now):
        record, token = FirmRecord(work, firm, known), ids.secret()
        known.reminded_at = work.now
        known.confirm_hash = record.token_hash("confirmation", token)
        ends = work.now + firms.REMINDER_GOOD
        try:
            record.send_link("confirmation", known.email_post, token, ends)
        except TooManySends:
            log.warning("reminder_held_back", firm_id=known.firm_id)
            continue
        sent += 1
    return sent


def remind_of_qualifications(work: Work) -> int:
    """Tell firms two months and two weeks before what they have proven runs out; how many."""
    today, reminded = clock.today(), 0
    for row, firm in qualifications.lock_ending(work.session, today):
        due = reminder_due(row.expires_on, row.reminded, today) if row.expires_on else None
        if due is None or row.expires_on is None:
            continue
        row.reminded = due
        days = (row.expires_on - today).days
        ending = qualification_event(
            QualificationEnding, row, firm, days=days, expires_on=row.expires_on
        )
        work.emit(ending, utility=row.utility)
        reminded += 1
    return reminded


def warn_of_expiring_keys(work: Work) -> int:
    """Tell a firm two weeks before a key of its software runs out; each key once. How many."""
    expiring = api_keys.lock_expiring(work.session, work.now, WARNED_BEFORE)
    for key in expiring:
        key.warned_at = work.now
        event = ApiKeyExpiring(
            key_id=key.key_id, firm_id=key.firm_id, name=key.name, expires_at=key.expires_at
        )
        work.emit(event, utility=key.utility)
    return len(expiring)


def deactivate_inactive(work: Work) -> int:
    """Warn, deactivate and erase accounts nobody uses; how many were touched.

    Each after the time of the person's utilities.
    """
    personal_data.forget_told_late(work.session, work.now)
    usual = usual_inactivity()
    erased = inactivity.find_deactivated(work.session, work.now, usual)
    for person in erased:
        Account(work, person).erase(personal_data.utility_of(work.session, person.person_id))
    deactivated = inactivity.find_warned(work.session, work.now, usual)
    for person in deactivated:
        Account(work, person).deactivate(personal_data.utility_of(work.session, person.person_id))
    unused = inactivity.find_unused(work.session, work.now, usual)
    for person in unused:
        person.warned_at = work.now
        days = inactivity.rest_days_of(work.session, person, usual)
        Account(work, person).tell_owner(
            InactivityWarned,
            utility=personal_data.utility_of(work.session, person.person_id),
            rests_at=work.now + timedelta(days=days),
        )
    return len(erased) + len(deactivated) + len(unused)


def end_yesterdays_practices(work: Work) -> int:
    """Each lasts until the night; how many ended."""
    left = practices.lock_going_on(work.session, begun_before=last_night(work.now))
    for each in left:
        practice.end(work, each)
    return len(left)


def erase_ended_practices(work: Work) -> int:
    """One that ended a while ago, here and in every service; returns 1 when there was one."""
    ended = practices.lock_ended(work.session, work.now - ERASED_AFTER)
    if ended is None:
        return 0
    people = practices.people_in(work.session, ended)
    for person in people:
        Account(work, person).erase(ended.utility)
    work.emit(PracticeErased(utility_id=ended.utility), utility=ended.utility)
    practices.erase(work.session, ended.utility, [each.person_id for each in people])
    return 1


def erase_due(work: Work) -> int:
    """Erase what has served its purpose: codes, attempts, old counts, answers, sessions."""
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
        login_sessions.forget_old,
        enhetsregisteret.forget_old,
        api_keys.forget_old,
        provider_logins.forget_over,
        invitations.forget_half_joined,
        invitations.forget_over,
        staff.forget_phone_releases,
    )
    return sum(forget(work.session, work.now) for forget in forgetting)
