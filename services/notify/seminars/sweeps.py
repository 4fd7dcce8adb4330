"""Periodic tasks of seminars."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.notify.directory.store import uses
from services.notify.seminars.mail import invite, notify_slot
from services.notify.seminars.store import invitations, seminars

GUEST_RETENTION = timedelta(days=90)
"""Retention of attendees' names and special needs after a seminar."""
ANSWERS_ARE_DUE = timedelta(days=3)
"""How long before the sign-up deadline invited firms are reminded."""
TIME_TO_ANSWER = timedelta(days=4)
"""The minimum age of an invitation before a reminder is sent."""


def remind_of_seminars(work: Work) -> int:
    """Remind firms with seats the day before their slot; return the number of slots."""
    due = seminars.to_remind(work.session, work.now)
    for seminar, slot in due:
        slot.reminded_at = work.now
        every = seminars.sign_ups_of(work.session, seminar.seminar_id)
        coming = [each for each in every if each.slot == slot.number and each.seated_at]
        about = slot.starts_at.isoformat()
        notify_slot(work, "seminar_reminder", seminar, slot, coming, about=about)
    return len(due)


def remind_invited_firms(work: Work) -> int:
    """Remind invited firms once before the deadline if seats are free; return the number
    reminded.
    """
    today, reminded = work.now.astimezone(OSLO).date(), 0
    for seminar in seminars.list_closing(work.session, today, today + ANSWERS_ARE_DUE):
        slots = seminars.slots_of(work.session, [seminar.seminar_id])[seminar.seminar_id]
        is_full = all(slot.taken >= slot.capacity for slot in slots)
        if is_full or not uses(work.session, seminar.utility, "seminars"):
            continue
        silent = invitations.unanswered(
            work.session,
            seminar,
            seminars.sign_ups_of(work.session, seminar.seminar_id),
            invited_before=work.now - TIME_TO_ANSWER,
        )
        key, about = "seminar_invitation_again", seminar.seminar_id
        reminded += invite(work, key, seminar, slots, silent, about=about)
    return reminded


def purge_seminar_guests(work: Work) -> int:
    """Erase attendee details past their retention; return the number of sign-ups changed."""
    return seminars.erase_attendee_details(work.session, (work.now - GUEST_RETENTION).date())
