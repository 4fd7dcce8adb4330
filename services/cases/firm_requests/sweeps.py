"""Periodic tasks of requests for more time and for takeovers."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.firm_requests import steps, store
from services.cases.store import firm_requests
from services.chassis.db.work import Work


def expire_requests(work: Work) -> int:
    """Settle the requests that have expired or are no longer needed, and purge old attempts."""
    stale = store.lock_stale(work)
    for request, row in stale:
        outcome = firm_requests.unanswered_outcome(request, work.now)
        steps.settle(lock_as_system(work, row), request, outcome)
    store.purge_attempts(work)
    return len(stale)
