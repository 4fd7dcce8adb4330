"""Release what a person holds, once they have lost the right to it."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.roles import DUTY, SEMINAR_GUESTS
from services.notify.delivery import digests
from services.notify.delivery.locked_delivery import LockedDelivery
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.incidents import handover
from services.notify.incidents.store import incidents
from services.notify.on_call import phone_schedule
from services.notify.on_call.roster_changes import notify_if_unreachable
from services.notify.on_call.store import roster
from services.notify.seminars.store import seminars


def release(work: Work, person_id: str, successor_id: str = "") -> None:
    """Release what the person has no right to. Planners are asked to fill the person's shifts."""
    session = work.session
    people = contacts.people(session, [person_id, successor_id])
    person, successor = people[person_id], people.get(successor_id)
    for seminar, sign_up in seminars.list_held_by(session, person_id, work.now):
        right = SEMINAR_GUESTS, seminar.utility, sign_up.firm_id
        if not person.holds(*right):
            sign_up.contact_id = successor_id if successor and successor.holds(*right) else ""
    for swap in roster.list_swaps_of(session, person_id, work.now):
        if not person.holds(["duty_officer"], swap.utility):
            swap.state = "withdraw"
    for incident in incidents.list_held_by(session, person_id):
        if not person.holds(DUTY, incident.utility):
            handover.release(work, incidents.lock(session, incident.reference) or incident)
    # Now, and not when they are due: by then a later message may have made them untrue.
    digests.pass_on(work, person_id)
    for waiting in deliveries.lock_waiting(session, person_id):
        LockedDelivery(work, waiting).follow_capacity()
    phone_schedule.publish_for_person(work, person_id)
    notify_if_unreachable(work, person_id)
