"""Tells others whose phones are rung, weeks ahead, so that they know it when notify is away."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.notify.contract.events.on_call import OnCallChanged, PhonesFrom
from services.notify.directory import store as contacts
from services.notify.on_call.store import phones as on_call
from services.notify.on_call.store import roster

TOLD_AHEAD = timedelta(weeks=8)
TOLD_AGAIN = timedelta(weeks=4)
"""Before what was told last runs out."""


def tell(work: Work, utility: str) -> None:
    """Whenever who is on call may have changed, or what was told runs out; never of a practice."""
    if is_practice(utility):
        return
    roster.lock(work.session, utility)
    until = work.now + TOLD_AHEAD
    shifts = _shifts(work, utility, until)
    told_until = until if shifts else None
    revision = on_call.next_revision(work.session, utility, told_until, work.now)
    phones = on_call.phones(work.session, utility)
    changed = OnCallChanged(utility_id=utility, revision=revision, phones=phones, shifts=shifts)
    work.emit(changed, utility=utility)


def tell_of_person(work: Work, person_id: str) -> None:
    """Somebody has another mobile or another role: told where they are on a roster."""
    for utility in roster.utilities_of(work.session, person_id, work.now):
        tell(work, utility)


def _shifts(work: Work, utility: str, until: datetime) -> list[PhonesFrom]:
    """The phones from now on and from every hand-over; none after the last."""
    plan = roster.roster(work.session, utility, work.now)
    if not plan.lines:
        return []
    mobiles = contacts.mobiles_on_duty(work.session, utility)
    changes = {
        shift.starts_at for line in plan.lines for shift in plan.shifts(line, work.now, until)
    }
    told = [
        PhonesFrom(starts_at=at, phones=tuple(dict.fromkeys(plan.phones(at, mobiles).values())))
        for at in sorted(changes)
    ]
    return [*told, PhonesFrom(starts_at=until, phones=())]
