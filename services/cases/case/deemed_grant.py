"""The six weeks after which forurensningsforskriften may treat an application as granted."""

from __future__ import annotations

from datetime import timedelta

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.statutory import statutory_types
from services.cases.contract.types.decisions import DeemedGrant
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.store import clocks, letters
from services.chassis.norway import end_of_day

PERIOD = timedelta(weeks=6)


def find(case: GuardedCase) -> DeemedGrant | None:
    """Return the deadline of a complete, undecided application.

    It is the earliest that the text allows. A minor deficiency letter does not pause it, and an
    extension counts only in special circumstances and if the applicant was notified in time.
    """
    row, session = case.row, case.work.session
    rule = statutory_types().deemed_grants.get(row.type)
    if rule is None or row.status not in BEING_HANDLED or row.earlier_decisions:
        return None
    since = row.complete_at
    if since is None and row.status == "supplemented":  # staff have not yet read the reply
        since = clocks.running_since(session, row)
    elif since is None and (letter := letters.find_open(session, row.id)) and letter.unposted:
        since = clocks.complete_before_wait(session, row)
    if since is None or not rule.applies_to(row.form):
        return None
    at = end_of_day(local_day(since) + PERIOD)
    for extension in clocks.list_extensions(session, row):
        is_in_time = extension.notified_at is not None and extension.notified_at < at
        if extension.special_circumstances and is_in_time and since <= extension.at:
            at = max(at, extension.until)
    return DeemedGrant(at=at, section=rule.section, has_passed=at <= case.work.now)


def refresh(case: GuardedCase) -> DeemedGrant | None:
    """Store the deadline on a locked case for the queue, and return it."""
    grant = find(case)
    case.row.deemed_at = grant.at if grant else None
    return grant
