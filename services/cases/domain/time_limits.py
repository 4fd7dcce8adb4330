"""Which deadline a firm can ask to have extended, and by how much."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from services.cases.contract.types.enums import Status
from services.cases.contract.types.firm_requests import FirmRequestView, TimeLimit
from services.cases.domain.deadlines import FAR_AHEAD, local_day
from services.cases.domain.transitions.base import APPROVED
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import add_months, end_of_day

PERMIT_EXTENSION_MONTHS = 12


def current(
    status: Status,
    due_at: datetime | None,
    lapses_at: datetime | None,
    work_due_at: datetime | None = None,
) -> TimeLimit | None:
    """Return the deadline for the reply to a letter, for overdue work or for starting it."""
    if status == "information_requested" and due_at:
        return TimeLimit(kind="letter", ends_at=due_at, latest=_last_day(due_at) + FAR_AHEAD)
    if ends_at := work_due_at or (lapses_at if status in APPROVED else None):
        since = max(_last_day(ends_at), clock.today()) if work_due_at else _last_day(ends_at)
        latest = add_months(since, PERMIT_EXTENSION_MONTHS)
        return TimeLimit(kind="work" if work_due_at else "permit", ends_at=ends_at, latest=latest)
    return None


def is_already_requested(limit: TimeLimit, requests: Sequence[FirmRequestView]) -> bool:
    """Return whether a request is waiting, or one was refused for this same deadline.

    A refusal is final, because a new request would otherwise block the closing again.
    """
    return any(
        each.state == "waiting" or (each.state == "refused" and each.deadline == limit.ends_at)
        for each in requests
        if each.kind == limit.kind
    )


def ensure_extends(limit: TimeLimit, until: date, now: datetime) -> None:
    """Raise InvalidRequest unless `until` is after the deadline, not past, and not too late."""
    faults = {
        "not_after_deadline": end_of_day(until) <= limit.ends_at,
        "date_in_the_past": until < local_day(now),
        f"{limit.kind}_extension_too_long": until > limit.latest,
    }
    if code := next((code for code, applies in faults.items() if applies), None):
        raise InvalidRequest(errors=[FieldError(field="until", code=code)])


def _last_day(deadline: datetime) -> date:
    return local_day(deadline - timedelta(seconds=1))
