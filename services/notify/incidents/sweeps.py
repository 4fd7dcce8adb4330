"""Periodic tasks of incidents."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.contract.references import is_test
from services.notify.directory.store import uses
from services.notify.incidents import drills, handover
from services.notify.incidents.pager import page
from services.notify.incidents.store import escalations, incidents
from services.notify.settings import weekly_tests

TEST_WAITS = timedelta(hours=1)
"""How long after its scheduled time a weekly test alarm may still start."""


def escalate_incidents(work: Work) -> int:
    """Page the next phone for incidents that timed out, and send delayed first pages.

    One call per phone covers all due incidents. Returns the number of incidents paged.
    """
    due = escalations.due(work.session, work.now)
    released = [incident for incident in due if incident.state != incidents.OPEN]
    for incident in released:
        handover.ask_next(work, incident)
    tests = [each for each in due if is_test(each.reference) and each not in released]
    real = [incident for incident in due if incident not in (*tests, *released)]
    return page(work, real) + drills.page_leaders(work, tests) + len(released)


def send_test_alarm(work: Work) -> int:
    """Start the weekly test alarms that are due and close acknowledged ones; return the total."""
    due = {utility: weekly.latest(work.now) for utility, weekly in weekly_tests().items()}
    begun = sum(
        drills.begin(work, utility, at)
        for utility, at in due.items()
        if work.now - at < TEST_WAITS and uses(work.session, utility, "duty_centre")
    )
    return begun + (drills.close_taken(work) if due else 0)
