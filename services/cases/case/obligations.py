"""Create, repeat and delete a case's permit obligations (`Duty`) as its status changes."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime

from services.cases.case.guarded import GuardedCase
from services.cases.contract.duty_errors import DutyNotFound
from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import Status
from services.cases.domain.deadlines import local_day
from services.cases.domain.duties import begins, due_at, first_day, remind_at
from services.cases.domain.transitions.base import IN_FORCE
from services.cases.model import Duty
from services.chassis.ids import new_id
from services.chassis.norway import add_months


def update_for_status(case: GuardedCase, before: Status) -> None:
    """Create the obligations that the new status triggers, or delete open ones if approval ends.

    A fulfilled one-off obligation is not created again when the case is approved again.
    """
    status = case.row.status
    if status not in IN_FORCE:
        if before in IN_FORCE:
            drop_open(case)
        return
    if status == "completion_reported":
        drop_open(case, lambda terms: terms.is_the_work)
    for terms in case.duty_terms:
        if begins(terms, before, status):
            known = [duty for duty in case.after_approval.duties if duty.terms.code == terms.code]
            if not any(duty.answered_at is None or terms.every_months is None for duty in known):
                _add(case, terms, _first_day(case, terms))


def restore(case: GuardedCase) -> None:
    """Create again what was deleted when the permit ended, with the original deadlines."""
    row = case.row
    approved_on = local_day(row.decided_at or case.work.now)
    for terms in case.duty_terms:
        begun = approved_on if terms.follows == "approval" else row.completed_on
        known = [duty for duty in case.after_approval.duties if duty.terms.code == terms.code]
        is_over = terms.is_the_work and row.completed_on is not None
        if begun is None or is_over or any(duty.answered_at is None for duty in known):
            continue
        if known:
            repeat(case, max(known, key=lambda duty: duty.due_on))
        else:
            _add(case, terms, _first_day(case, terms, begun))


def list_from_approval(case: GuardedCase) -> list[tuple[DutyTerms, datetime]]:
    """Return the obligations that an approval gives, with their deadlines, also for a proposal."""
    stored = sorted(case.after_approval.duties, key=lambda each: each.due_at)
    known = {each.terms.code: each.due_at for each in stored}
    return [
        (terms, known.get(terms.code) or due_at(_first_day(case, terms)))
        for terms in case.duty_terms
        if terms.follows == "approval"
    ]


def _first_day(case: GuardedCase, terms: DutyTerms, begun: date | None = None) -> date:
    begun = begun or case.row.completed_on or local_day(case.work.now)
    named = case.type.visible(case.row.form).get(terms.counted_from)
    return first_day(terms, begun, date.fromisoformat(named) if named else None)


def find_open(case: GuardedCase, duty_id: str) -> Duty:
    """Return an unfulfilled permit obligation of the case. Raises DutyNotFound."""
    for duty in case.after_approval.duties:
        if duty.id == duty_id and duty.answered_at is None:
            return duty
    raise DutyNotFound


def repeat(case: GuardedCase, duty: Duty) -> Duty | None:
    """Return a recurring obligation's next open occurrence, created if there is none.

    It is counted from the latest one's due date.
    """
    known = [each for each in case.after_approval.duties if each.terms.code == duty.terms.code]
    if (every := duty.terms.every_months) is None:
        return None
    later = [each for each in known if each.answered_at is None and each.due_on > duty.due_on]
    if later:
        return min(later, key=lambda each: each.due_on)
    return _add(case, duty.terms, add_months(max(each.due_on for each in known), every))


def postpone(duty: Duty, now: datetime) -> None:
    """Move a recurring obligation to its first occurrence whose reminder is still to come."""
    while duty.terms.every_months and duty.remind_at and duty.remind_at <= now:
        duty.due_on = day = add_months(duty.due_on, duty.terms.every_months)
        duty.due_at, duty.remind_at = due_at(day), remind_at(duty.terms, day)


def _add(case: GuardedCase, terms: DutyTerms, day: date) -> Duty:
    duty = Duty(
        id=new_id(),
        case_id=case.row.id,
        terms=terms,
        due_on=day,
        due_at=due_at(day),
        remind_at=remind_at(terms, day),
        text="",
        document_ids=[],
    )
    case.work.session.add(duty)
    case.after_approval.duties.append(duty)
    return duty


def drop_open(case: GuardedCase, which: Callable[[DutyTerms], bool] = lambda _: True) -> None:
    """Delete the unfulfilled obligations, or only those that `which` selects."""
    unfulfilled = [each for each in case.after_approval.duties if each.answered_at is None]
    for duty in [each for each in unfulfilled if which(each.terms)]:
        case.work.session.delete(duty)
        case.after_approval.duties.remove(duty)
