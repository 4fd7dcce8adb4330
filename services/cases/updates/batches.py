"""Brings cases up to date after a firm or a caseworker has changed, a few at a time.

A new name is one row of `known_firm` or `known_person`, and every running case shows it at once.
What must be written on each case is done here in small transactions of their own, so that nobody
waits for all of them: the new name in search and in the case's history, the cases of a merged firm
in the lists of the firm that has them now, cases of a caseworker who left back in the queue.

The first few follow with the change itself, then at most ten a second: 1,000 cases in two minutes,
50,000 in an hour and a half; one a second while calls come without a pause. Faster, what other
services do with each would hold up those who wait.

Until then the people of the firm that has a merged firm's case open and handle it by its address.

Each case is compared with what holds now, so a transaction that was lost is simply done again.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from functools import partial

from services.cases.case.locked import LockedCase
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.events.parties import FirmReplaced
from services.cases.model import Case, CaseParty, CaseUpdate, KnownFirm
from services.cases.model.updates import Changed
from services.cases.store import cases, identity, parties, previous_firms
from services.cases.updates.store import updates
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.wake import wake

LATE = timedelta(minutes=10)
"""Longer than a service token lives: until then somebody may still act under the old name."""


def begin(work: Work, changed: Changed, subject_id: str, utility: str = "") -> None:
    """Update the first cases with the change itself, and leave the others to the sweep."""
    _continue(work, updates.schedule(work.session, changed, subject_id, utility, work.now))
    work.after_commit.append(partial(wake, "update_cases", 1))


def continue_next(work: Work) -> int:
    """A few cases more of the change that has waited longest; returns how many."""
    update = updates.lock_next(work.session, work.now)
    return _continue(work, update) if update else 0


def _continue(work: Work, update: CaseUpdate) -> int:
    """Done when nothing is left, also of what came in late."""
    if update.changed == "firm":
        firm = identity.get_firm(work.session, update.subject_id, update.utility)
        found = updates.find_of_firm(work.session, firm, update.after)
        rows = cases.lock_free(work.session, found)
        _follow_firm(work, firm, rows)
    else:
        found = updates.find_of_caseworker_who_left(work.session, update.subject_id)
        rows = cases.lock_free(work.session, found)
        _unassign(work, rows)
    if found or update.after:
        update.next_at, update.after = work.now, found[-1] if found else None
    elif work.now < update.since + LATE:
        update.next_at = update.since + LATE
    else:
        work.session.delete(update)
    return len(rows)


def _follow_firm(work: Work, firm: KnownFirm, rows: Sequence[Case]) -> None:
    for row in rows:
        _by_system(work, row).refresh_names()
    if firm.merged_into is not None:
        for party in parties.list_of_firm(work.session, firm, [row.id for row in rows]):
            _move_part(work, party, firm)
        previous_firms.move_to(work.session, firm, firm.merged_into, rows)


def _move_part(work: Work, party: CaseParty, firm: KnownFirm) -> None:
    """The other firm takes its part, unless it is on the case already."""
    row, into = work.session.get_one(Case, party.case_id), party.firm
    others = {other.firm_id for other in parties.list_current(work.session, row.id)}
    if into.firm_id in {row.firm_id, *others}:
        party.state, party.ended_at = "ended", work.now
    else:
        party.firm = into
    parties.copy_to_case(work.session, row)
    case = _by_system(work, row)
    case.note("firm_merged", {"from": firm.name, "to": into.model_dump()})
    case.emit(FirmReplaced, before=firm.ref, why="merged")


def _unassign(work: Work, rows: Sequence[Case]) -> None:
    """The queue has them again."""
    for row in rows:
        case, caseworker = _by_system(work, row), row.caseworker
        case.row.caseworker = None
        case.note("unassign", {"caseworker": caseworker.name if caseworker else ""})
        case.emit(CaseAssigned)


def _by_system(work: Work, row: Case) -> LockedCase:
    return LockedCase(work, row, actor=Actor.system("cases", row.utility))
