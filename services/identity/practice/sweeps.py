"""Periodic tasks for practice sandboxes."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.contract.events.practice import PracticeErased
from services.identity.people.account import Account, close_practice
from services.identity.practice.rules import ERASED_AFTER, last_cutoff
from services.identity.store import practices


def end_yesterdays_practices(work: Work) -> int:
    """End sandboxes started before last night's cutoff; return the count."""
    left = practices.lock_active(work.session, begun_before=last_cutoff(work.now))
    for each in left:
        close_practice(work, each)
    return len(left)


def erase_ended_practices(work: Work) -> int:
    """Erase one sandbox that ended over an hour ago, in all services; return 1 or 0."""
    ended = practices.lock_ended(work.session, work.now - ERASED_AFTER)
    if ended is None:
        return 0
    people = practices.people_in(work.session, ended)
    for person in people:
        Account(work, person).erase(ended.utility)
    work.emit(PracticeErased(utility_id=ended.utility), utility=ended.utility)
    practices.erase(work.session, ended.utility, [each.person_id for each in people])
    return 1
