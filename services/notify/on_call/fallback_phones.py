"""Remove the number of someone who leaves the duty from the fallback phones."""

from __future__ import annotations

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.notify.contract.roles import DUTY
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact
from services.notify.on_call import phone_schedule
from services.notify.on_call.roster_changes import PAGE
from services.notify.on_call.store import phones, roster

Listing = tuple[str, str, tuple[str, ...]]
"""A utility, a fallback phone there, and the roles that justify it."""


def listings_of(session: Session, person_id: str) -> list[Listing]:
    """Return where a member of staff's number is a fallback phone."""
    person = contacts.people(session, [person_id]).get(person_id)
    if person is None or not (person.active and person.mobile):
        return []
    return [
        (post["utility"], person.mobile, (*({*post["roles"]} & {*DUTY} or post["roles"]),))
        for post in person.posts
        if person.mobile in phones.phones(session, post["utility"])
    ]


def release(work: Work, person_id: str, before: list[Listing]) -> None:
    """Remove the listings whose roles the person has lost, and notify the planners.

    The last fallback phone stays, since an emergency must reach someone.
    """
    for utility, phone, roles in before:
        person = contacts.people(work.session, [person_id])[person_id]
        if person.holds(roles, utility):
            continue
        roster.lock(work.session, utility)
        if left := [each for each in phones.phones(work.session, utility) if each != phone]:
            phones.set_phones(work.session, utility, left, work.now)
            phone_schedule.publish(work, utility)
        _notify_planners(work, utility, person)


def _notify_planners(work: Work, utility: str, person: Contact) -> None:
    queue_message(
        work,
        "fallback_phone_removed",
        [capacities.role(*DUTY)],
        lambda _: {"name": person.name, "link": links.operator(PAGE)},
        about=f"{utility}:{person.person_id}:{person.revision}",
        utility=utility,
    )
