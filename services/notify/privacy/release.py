"""Release what a person holds, once they have lost the right to it."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.roles import DUTY, SEMINAR_GUESTS
from services.notify.delivery import digests
from services.notify.delivery.locked_delivery import LockedDelivery
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.incidents.colleagues import ask_to_take_over
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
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
            _hand_on(work, incident)
    # Now, and not when they are due: by then a later message may have made them untrue.
    digests.pass_on(work, person_id)
    for waiting in deliveries.lock_waiting(session, person_id):
        LockedDelivery(work, waiting).follow_capacity()
    phone_schedule.publish_for_person(work, person_id)
    notify_if_unreachable(work, person_id)


def _hand_on(work: Work, incident: Incident) -> None:
    """Ask the officer on call, or else any duty officer, to take over."""
    row = incidents.lock(work.session, incident.reference) or incident
    row.acknowledged_by_id = row.acknowledged_phone = None
    on_call = roster.roster(work.session, row.utility, work.now).holders(work.now).values()
    officers = {x.person_id: x for x in contacts.duty_officers(work.session, row.utility)}
    asked = next((officers[x] for x in (*on_call, *officers) if x in officers), None)
    if asked:
        row.asked_phone = asked.mobile
        LockedIncident(work, row).note("ask_colleague", asked.name, by="")
        ask_to_take_over(work, row, asked, word("colleague", "nb"))
