"""Update cases in small batches after a firm or a person has changed.

A rename changes one row of `known_firm` or `known_person`, and open cases show it immediately.
Per-case writes happen here in short transactions, so that no request waits for all of them: storing
the new name for search and history, moving a merged firm's cases to its successor's lists, and
releasing the cases and orders of a person who has lost the right to them.

The first batch runs with the change itself, then at most ten cases a second (1,000 cases in two
minutes, 50,000 in an hour and a half), or one a second under continuous load. A higher rate would
delay other services' handling of user requests.

Until a merged firm's case is moved, the successor's users can open and handle it by its URL.

Each case is compared with the current data, so a lost transaction is simply repeated.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from functools import partial

from services.cases.case.locked import LockedCase
from services.cases.contract.events.parties import FirmReplaced
from services.cases.model import Case, CaseParty, CaseUpdate, KnownFirm
from services.cases.model.updates import Changed
from services.cases.store import cases, identity, parties, previous_firms
from services.cases.updates.release import Release
from services.cases.updates.store import updates
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.wake import wake

FINAL_PASS_DELAY = timedelta(minutes=10)
"""Delay before the final pass; longer than a service token, which may carry the old name."""
MAX_EMPTY_UPDATES = 10
"""Updates without cases per transaction. Most changes to a person affect no case."""


def begin(
    work: Work, changed: Changed, subject_id: str, utility: str = "", *, successor_id: str = ""
) -> None:
    """Update the first batch of cases now, and leave the rest to the periodic task."""
    update = updates.schedule(work.session, changed, subject_id, utility, work.now)
    update.successor_id = successor_id or update.successor_id
    _continue(work, update)
    work.after_commit.append(partial(wake, "update_cases", 1))


def continue_next(work: Work) -> int:
    """Process one batch of the longest-waiting update that has cases, and return their number.

    Returns 0, which pauses the task, only if no update is due.
    """
    for _ in range(MAX_EMPTY_UPDATES):
        update = updates.lock_next(work.session, work.now)
        if update is None:
            return 0
        if count := _continue(work, update):
            return count
    return 1


def _continue(work: Work, update: CaseUpdate) -> int:
    """Process one batch; delete the update once a final pass finds no cases left."""
    if update.changed == "firm":
        firm = identity.get_firm(work.session, update.subject_id, update.utility)
        found = updates.find_of_firm(work.session, firm, update.after)
        rows = cases.lock_skipping_locked(work.session, found)
        _apply_firm_change(work, firm, rows)
    else:
        release = Release(work, update.subject_id, update.successor_id)
        release.duties()
        found = release.next_cases()
        rows = cases.lock_skipping_locked(work.session, found)
        for row in rows:
            release.case(_by_system(work, row))
    if found or update.after:
        update.next_at, update.after = work.now, found[-1] if found else None
    elif work.now < update.since + FINAL_PASS_DELAY:
        update.next_at = update.since + FINAL_PASS_DELAY
    else:
        work.session.delete(update)
    return len(rows)


def _apply_firm_change(work: Work, firm: KnownFirm, rows: Sequence[Case]) -> None:
    for row in rows:
        _by_system(work, row).refresh_names()
    if firm.merged_into is not None:
        for party in parties.list_of_firm(work.session, firm, [row.id for row in rows]):
            _move_party(work, party, firm)
        previous_firms.move_to(work.session, firm, firm.merged_into, rows)


def _move_party(work: Work, party: CaseParty, firm: KnownFirm) -> None:
    """Give a merged firm's party role to its successor, unless that is already on the case."""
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


def _by_system(work: Work, row: Case) -> LockedCase:
    return LockedCase(work, row, actor=Actor.system("cases", row.utility))
