"""Opens and settles a request on a locked case."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.contract.events.firm_requests import TakeoverSettled, TimeRequestSettled
from services.cases.contract.request_errors import FirmRequestSettled
from services.cases.contract.types.firm_requests import FirmRequestView, RequestOutcome
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.domain import time_limits
from services.cases.model import FirmRequest
from services.cases.store import firm_requests
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor


def add(case: LockedCase, firm: FirmRef, **fields: Any) -> FirmRequest:
    """Store a waiting request by the caller."""
    row, work = case.row, case.work
    request = FirmRequest(
        id=new_id(),
        utility=row.utility,
        case_id=row.id,
        state="waiting",
        firm_id=firm.firm_id,
        firm=firm,
        applicant_id=row.firm_id,
        asked_by=_person(work.actor),
        asked_at=work.now,
        answer="",
        **fields,
    )
    work.session.add(request)
    return request


def ensure_waiting(work: Work, request: FirmRequest, *, waiting: bool) -> None:
    """Raise FirmRequestSettled unless `waiting`."""
    if not waiting:
        raise FirmRequestSettled(state=firm_requests.state_of(request, work.now, waiting=False))


def settle(
    case: LockedCase, request: FirmRequest, outcome: RequestOutcome, answer: str = ""
) -> FirmRequestView:
    """Record the outcome in the request and the timeline, and publish it."""
    row, work = case.row, case.work
    request.state, request.answer, request.settled_at = outcome, answer, work.now
    request.settled_by = _person(work.actor) if work.actor.user_id else None
    if request.kind == "takeover":
        case.note(f"takeover_{outcome}", {"firm": request.firm.name})
        parties: dict[str, Any] = {"taken_by": request.firm, "asked_by": request.asked_by}
        case.emit(TakeoverSettled, **parties, settled=outcome, reason=answer)
    else:
        if outcome != "obsolete":
            granted = {"until": str(request.until)} if outcome == "granted" else {}
            case.note(f"time_{outcome}", {"reason": answer, **granted})
        limit = time_limits.current(row.work_status, row.due_at, row.lapses_at, row.work_due_at)
        case.emit(
            TimeRequestSettled,
            time_limit=request.kind,
            settled=outcome,
            due_at=limit.ends_at if limit and limit.kind == request.kind else None,
            reason=answer,
        )
    return firm_requests.view(work, request, row, waiting=False)


def _person(actor: Actor) -> PersonRef:
    return PersonRef(person_id=actor.user_id, name=actor.name)
