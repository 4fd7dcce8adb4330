"""Periodic tasks of incidents."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.contract.references import is_test
from services.notify.incidents import drills
from services.notify.incidents.pager import page
from services.notify.incidents.store import incidents
from services.notify.settings import weekly_tests

TEST_WAITS = timedelta(hours=1)
"""A weekly test that could not ring by then is left out."""


def escalate_incidents(work: Work) -> int:
    """Ring the next phone for what nobody took in time, and any for what waited for a call.

    One call to a phone tells of all that are due; returns how many were called about.
    """
    due = incidents.due(work.session, work.now)
    tests = [incident for incident in due if is_test(incident.reference)]
    real = [incident for incident in due if incident not in tests]
    return page(work, real) + drills.tell_leaders(work, tests)


def try_the_alarm(work: Work) -> int:
    """Ring the weekly tests that are due, and close those somebody took; returns how many."""
    due = {utility: weekly.latest(work.now) for utility, weekly in weekly_tests().items()}
    begun = sum(
        drills.begin(work, utility, at) for utility, at in due.items() if work.now - at < TEST_WAITS
    )
    return begun + (drills.close_taken(work) if due else 0)
