"""Convert shifts and swaps to contract views, with names and phone numbers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from services.notify.contract.types.on_call import PersonOnCall, Watch
from services.notify.contract.types.roster import SwapView
from services.notify.directory import store as contacts
from services.notify.on_call.model import DutySwap
from services.notify.on_call.rules.roster import GivenShift, Line, Roster, Shift
from services.notify.on_call.store import roster

People = Mapping[str, PersonOnCall]


def duty_officers(session: Session, utility: str) -> People:
    """Return the utility's duty officers by person id, in name order."""
    return {
        each.person_id: PersonOnCall(person_id=each.person_id, name=each.name, phone=each.mobile)
        for each in contacts.duty_officers(session, utility)
    }


def with_former(session: Session, known: People, named: Iterable[str | None]) -> People:
    """Add the `named` people who are no longer duty officers, without a phone number."""
    former = roster.names(session, {person for person in named if person} - known.keys())
    others = {
        person: PersonOnCall(person_id=person, name=name, phone=None)
        for person, name in former.items()
    }
    return {**known, **others}


def watch(line: Line, shift: Shift, known: People) -> Watch:
    """Return the view of a shift, with its holder's details."""
    return Watch(
        line=line,
        starts_at=shift.starts_at,
        ends_at=shift.ends_at,
        person=known[shift.person] if shift.person else None,
    )


def given_shifts(swap: DutySwap, now: datetime) -> list[GivenShift]:
    """Return the remaining part of the swap's shift, and of the return shift if there is one."""
    first, second = swap.asked_by, swap.asked
    given = [GivenShift(swap.line, max(swap.starts_at, now), swap.ends_at, first, second)]
    if swap.return_line and swap.return_starts_at and swap.return_ends_at:
        starts_at = max(swap.return_starts_at, now)
        given.append(GivenShift(swap.return_line, starts_at, swap.return_ends_at, second, first))
    return given


def swap_view(row: DutySwap, known: People, plan: Roster, now: datetime) -> SwapView:
    """Return the view of a swap, including the double bookings that it would cause."""
    return SwapView(
        swap_id=row.id,
        line=row.line,
        starts_at=row.starts_at,
        ends_at=row.ends_at,
        asked_by=known[row.asked_by],
        asked=known[row.asked],
        return_line=row.return_line,
        return_starts_at=row.return_starts_at,
        return_ends_at=row.return_ends_at,
        double_booked=[known[each] for each in plan.double_booked_by(given_shifts(row, now))],
    )
