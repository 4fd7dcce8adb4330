"""Periodic tasks for firms."""

from __future__ import annotations

from services.chassis import clock, ids
from services.chassis.db.locks import try_lock
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Actor
from services.identity.contract.errors import (
    TooManySends,
)
from services.identity.contract.events.firms import FirmChanged
from services.identity.contract.events.qualifications import QualificationEnding
from services.identity.firms.firm_record import FirmRecord, apply_registry_answer
from services.identity.firms.rules import reminder_due
from services.identity.people.views import qualification_event
from services.identity.store import enhetsregisteret, firms, qualifications

SYSTEM = Actor.system("identity")

log = logger(__name__)


def look_up_waiting() -> int:
    """Look up one unchecked or stale firm in Enhetsregisteret, outside any transaction.

    Returns 1, or 0 if no firm is due, another replica is looking it up or the register is
    unavailable.
    """
    with begin(SYSTEM) as work:
        orgnr = firms.next_unchecked(work.session, work.now, skip=enhetsregisteret.paused_firms())
        answer = enhetsregisteret.recent_answer(work.session, orgnr, work.now) if orgnr else None
    if orgnr is None:
        return 0
    with try_lock(f"registry:{orgnr}") as is_held:
        if not is_held:
            return 0
        answer = answer or enhetsregisteret.look_up(orgnr)
        if answer.source == "unavailable":
            return 0
        with begin(SYSTEM) as work:
            enhetsregisteret.save_answer(work.session, answer, work.now)
            apply_registry_answer(work, answer)
    return 1


def publish_marked_firms(work: Work) -> int:
    """Publish the present details of the firms that a migration has marked; return the count."""
    marked = firms.lock_to_publish(work.session)
    for firm, known in marked:
        known.needs_publishing = False
        FirmRecord(work, firm, known).emit(FirmChanged)
    return len(marked)


def remind_firms(work: Work) -> int:
    """Ask firms once a year to confirm their details; return the number of emails sent.

    The email is repeated monthly until the firm confirms.
    """
    sent = 0
    for firm, known in firms.lock_unconfirmed(work.session, work.now):
        record, token = FirmRecord(work, firm, known), ids.secret()
        known.reminded_at = work.now
        known.confirm_hash = record.token_hash("confirmation", token)
        ends = work.now + firms.REMINDER_LIFETIME
        try:
            record.send_link("confirmation", known.email_post, token, ends)
        except TooManySends:
            log.warning("reminder_rate_limited", firm_id=known.firm_id)
            continue
        sent += 1
    return sent


def remind_of_qualifications(work: Work) -> int:
    """Remind firms two months and two weeks before a qualification expires; return the count."""
    today, reminded = clock.today(), 0
    for row, firm in qualifications.lock_expiring(work.session, today):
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
