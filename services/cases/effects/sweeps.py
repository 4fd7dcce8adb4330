"""The periodic task that derives the effects of cases from earlier releases."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.domain.statuses import ENDED
from services.cases.effects import store
from services.cases.effects.refresh import change, derive, publish, refresh
from services.cases.model import Case
from services.cases.store import cases
from services.chassis.db.work import Work


def derive_effects(work: Work) -> int:
    """Find the followers of a batch of cases in their history, and apply their effects."""
    rows = store.take_backlog(work.session)
    for row in rows:
        referring = [x for x in cases.list_history(work.session, row.id) if x.action == "refer"]
        found = (work.session.get(Case, each.facts.get("case_id", "")) for each in referring)
        change(row, followers=[x.id for x in found if x and GuardedCase(work, x).effect])
        case = lock_as_system(work, row)
        if row.status in ENDED:  # it needs no new letter, and nothing waits
            derive(case)
            change(row, released=[each.key for each in row.effects.holds])
            derive(case)
            publish(case, [], None, by=case.actor)
        else:
            refresh(case)
    return len(rows)
