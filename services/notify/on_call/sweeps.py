"""Periodic tasks of the on-call roster."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.on_call import blocked_phones, phone_schedule
from services.notify.on_call.store import phones


def announce_coming_shifts(work: Work) -> int:
    """Republish on-call schedules that are about to end; return the number of utilities."""
    utilities = phones.running_out(work.session, work.now + phone_schedule.REPUBLISH_MARGIN)
    for utility in utilities:
        phone_schedule.publish(work, utility)
    return len(utilities)


def report_blocked_phones(work: Work) -> int:
    """Raise the alarm for on-call phones that block our SMS; return the number of new mails."""
    return blocked_phones.report(work)
