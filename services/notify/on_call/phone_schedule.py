"""Publish the on-call phone schedule weeks ahead, so that paging works while notify is down."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.notify.contract.events.on_call import OnCallChanged, PhonesFrom
from services.notify.directory import store as contacts
from services.notify.on_call.rules.roster import Roster
from services.notify.on_call.store import phones as on_call
from services.notify.on_call.store import roster

HORIZON = timedelta(weeks=8)
REPUBLISH_MARGIN = timedelta(weeks=4)
"""How long before the published schedule ends it is published again."""


def publish(work: Work, utility: str) -> None:
    """Publish the utility's schedule as `OnCallChanged`. Does nothing in practice mode.

    Call whenever the people on call may have changed, or the published schedule nears its end.
    """
    if is_practice(utility):
        return
    roster.lock(work.session, utility)
    until = work.now + HORIZON
    plan = roster.roster(work.session, utility, work.now)
    shifts = _shifts(work, utility, plan, until)
    told_until = until if shifts else None
    revision = on_call.next_revision(work.session, utility, told_until, work.now)
    phones = on_call.phones(work.session, utility)
    people = people_on_call(work, utility)
    changed = OnCallChanged(
        utility_id=utility, revision=revision, phones=phones, shifts=shifts, people=sorted(people)
    )
    work.emit(changed, utility=utility)


def people_on_call(work: Work, utility: str) -> set[str]:
    """Return the ids of those who have a present or coming shift, or a fallback phone."""
    plan = roster.roster(work.session, utility, work.now)
    rotations = (each for line in plan.lines for each in plan.planned(line, work.now))
    people = {person for each in rotations for person in each.people}
    people |= {each.person for overrides in plan.overrides.values() for each in overrides}
    phones = on_call.phones(work.session, utility)
    owners = (contacts.staff_by_mobile(work.session, utility, phone) for phone in phones)
    return people | {each.person_id for each in owners if each}


def publish_for_person(work: Work, person_id: str) -> None:
    """Republish the schedule of every utility whose roster includes the person."""
    for utility in roster.utilities_of(work.session, person_id, work.now):
        publish(work, utility)


def _shifts(work: Work, utility: str, plan: Roster, until: datetime) -> list[PhonesFrom]:
    """Return the on-call phones from now and from each shift change, ending with an empty entry."""
    if not plan.lines:
        return []
    mobiles = contacts.mobiles_on_duty(work.session, utility)
    changes = {
        shift.starts_at for line in plan.lines for shift in plan.shifts(line, work.now, until)
    }
    schedule = [
        PhonesFrom(starts_at=at, phones=tuple(dict.fromkeys(plan.phones(at, mobiles).values())))
        for at in sorted(changes)
    ]
    return [*schedule, PhonesFrom(starts_at=until, phones=())]
