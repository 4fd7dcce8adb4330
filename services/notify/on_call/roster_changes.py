"""Notify staff when someone else changes their shifts, or a person on the roster is unreachable."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_datetime
from services.notify.contract.roles import DUTY
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.directory import store as contacts
from services.notify.on_call.rules.roster import Handover, Line, Roster, Shift, handovers
from services.notify.on_call.store import roster

PAGE = "/vaktplan"
LOOKED_AHEAD = timedelta(weeks=8)
SOON = timedelta(days=2)
"""After a rotation change, only shifts that start within this time cause a notification."""


def notify_change(
    work: Work, before: Roster, line: Line, starts_at: datetime, ends_at: datetime
) -> None:
    """Notify the new and previous holders of a changed period, except the actor."""
    after = roster.roster(work.session, work.actor.utility, work.now)
    shifts = [plan.shifts(line, starts_at, ends_at) for plan in (before, after)]
    for change in handovers(*shifts):
        _notify_both(work, line, change)


def notify_rotation_change(work: Work, before: Roster, line: Line) -> None:
    """After a rotation change, notify the new and previous holders of shifts that start soon."""
    after = roster.roster(work.session, work.actor.utility, work.now)
    until = work.now + LOOKED_AHEAD
    shifts = [plan.shifts(line, work.now, until) for plan in (before, after)]
    for change in handovers(*shifts):
        if change.starts_at < work.now + SOON:
            _notify_both(work, line, change)


def _notify_both(work: Work, line: Line, change: Handover) -> None:
    _notify(work, "shift_given", line, change, to=change.taker)
    _notify(work, "shift_taken", line, change, to=change.holder)


def _notify(work: Work, key: str, line: Line, change: Handover, *, to: str | None) -> None:
    if to is None or to == work.actor.user_id:
        return
    names = roster.names(work.session, [change.taker] if change.taker else [])

    def values(language: Language) -> dict[str, str]:
        fields = {
            "line": word(f"duty_line.{line}", language),
            "starts": show_datetime(change.starts_at, language),
            "ends": show_datetime(change.ends_at, language),
            "link": links.operator(PAGE),
        }
        if key == "shift_given":
            return {**fields, "by": work.actor.name}
        nobody = word("duty_line.nobody", language)
        return {**fields, "name": names.get(change.taker or "", nobody)}

    about = f"{work.trace}:{change.starts_at.isoformat()}"
    queue_message(work, key, [capacities.in_role(to, "duty_officer")], values, about=about)


def notify_if_unreachable(work: Work, person_id: str) -> None:
    """If a person on the roster has lost their role or mobile number, notify the other planners.

    One notification is sent for the person's next shift on each tier.
    """
    for utility in roster.utilities_of(work.session, person_id, work.now):
        if person_id in contacts.mobiles_on_duty(work.session, utility):
            continue
        for line, shift in next_shifts(work, utility, person_id):
            _notify_unstaffed(work, utility, person_id, line, shift)


def next_shifts(work: Work, utility: str, person_id: str) -> Iterator[tuple[Line, Shift]]:
    """Yield the person's next shift on each tier."""
    plan = roster.roster(work.session, utility, work.now)
    for line in plan.lines:
        shifts = plan.shifts(line, work.now, work.now + LOOKED_AHEAD)
        if shift := next((each for each in shifts if each.person == person_id), None):
            yield line, shift


def _notify_unstaffed(work: Work, utility: str, person_id: str, line: Line, shift: Shift) -> None:
    name = roster.names(work.session, [person_id]).get(person_id, "")
    queue_message(
        work,
        "shift_unmanned",
        [capacities.role(*DUTY, but=[person_id])],
        lambda language: {
            "name": name,
            "line": word(f"duty_line.{line}", language),
            "starts": show_datetime(shift.starts_at, language),
            "ends": show_datetime(shift.ends_at, language),
            "link": links.operator(PAGE),
        },
        about=f"{utility}:{person_id}:{line}:{shift.ends_at.isoformat()}",
        utility=utility,
    )
