"""Periodic tasks of public notices."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.public_notices import approval, store
from services.notify.public_notices.rules import RULES


def ring_for_notices(work: Work) -> int:
    """For each draft notice that awaits a second person's approval, call the next approver."""
    kinds = [kind for kind, rule in RULES.items() if rule.two_persons]
    waiting = store.unreleased(work.session, kinds, work.now - approval.CALL_AFTER)
    return sum(approval.ring(work, draft) for draft in waiting)
