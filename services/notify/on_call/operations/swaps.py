"""Operations on shift swaps between colleagues."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_datetime
from services.chassis.messages import Nothing
from services.notify.contract.errors import (
    BadInterval,
    NotADutyOfficer,
    RosterEntryNotFound,
    ShiftNotHeld,
)
from services.notify.contract.operations.swaps import AnswerSwap, AskSwap
from services.notify.contract.types.roster import SwapView
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.directory import store as contacts
from services.notify.on_call import phone_schedule
from services.notify.on_call.model import DutyOverride, DutySwap
from services.notify.on_call.store import roster
from services.notify.on_call.views import duty_officers, given_shifts, swap_view, with_former

LONGEST = timedelta(days=366)
PAGE = "/vaktplan"
ANSWER_MESSAGES = {"accept": "swap_accepted", "decline": "swap_declined"}
"""The message sent to the requester, by answer."""


def ask_swap(request: AskSwap, work: Work) -> SwapView:
    """Request a swap and notify the colleague. The roster is unchanged until they accept.

    Raises BadInterval, NotADutyOfficer, ShiftNotHeld.
    """
    wanted = (request.return_line, request.return_starts_at, request.return_ends_at)
    if any(wanted) and not all(wanted):
        raise BadInterval
    swap = DutySwap(
        id=ids.new_id(),
        utility=work.actor.utility,
        line=request.line,
        starts_at=max(request.starts_at, work.now),
        ends_at=request.ends_at,
        asked_by=work.actor.user_id,
        asked=request.person_id,
        return_line=request.return_line,
        return_starts_at=request.return_starts_at,
        return_ends_at=request.return_ends_at,
        state="asked",
    )
    _ensure_possible(work, swap)
    work.session.add(swap)
    work.record("swap_asked", chain=f"on_call:{swap.utility}", facts=_facts(swap))
    _notify(work, "swap_asked", swap, to=swap.asked)
    officers = duty_officers(work.session, swap.utility)
    known = with_former(work.session, officers, [swap.asked_by])
    return swap_view(swap, known, roster.roster(work.session, swap.utility, work.now), work.now)


def answer_swap(request: AnswerSwap, work: Work) -> Nothing:
    """Accept, decline or withdraw a swap. Accepting exchanges the shifts if both still hold them.

    Raises RosterEntryNotFound, ShiftNotHeld, NotADutyOfficer.
    """
    roster.lock(work.session, work.actor.utility)
    swap = roster.lock_swap(work.session, work.actor.utility, request.swap_id)
    if swap is None or swap.state != "asked" or swap.ends_at <= work.now:
        raise RosterEntryNotFound
    if work.actor.user_id != (swap.asked_by if request.answer == "withdraw" else swap.asked):
        raise RosterEntryNotFound
    if request.answer == "accept":
        _ensure_possible(work, swap)
        _exchange(work, swap)
    swap.state = request.answer
    if request.answer == "accept":
        _end_others(work, swap)
    work.record("swap_answered", chain=f"on_call:{swap.utility}", facts=_facts(swap))
    if message_key := ANSWER_MESSAGES.get(request.answer):
        _notify(work, message_key, swap, to=swap.asked_by)
    return Nothing()


def _ensure_possible(work: Work, swap: DutySwap) -> None:
    """Check that each giver holds the shift and each taker is a reachable duty officer.

    Raises BadInterval, NotADutyOfficer, ShiftNotHeld.
    """
    plan = roster.roster(work.session, swap.utility, work.now)
    mobiles = contacts.mobiles_on_duty(work.session, swap.utility)
    for each in given_shifts(swap, work.now):
        if not each.starts_at < each.ends_at <= work.now + LONGEST:
            raise BadInterval
        if each.taker not in mobiles:
            raise NotADutyOfficer
        if not plan.holds(each.holder, each.line, each.starts_at, each.ends_at):
            raise ShiftNotHeld


def _exchange(work: Work, swap: DutySwap) -> None:
    for each in given_shifts(swap, work.now):
        override = DutyOverride(
            id=ids.new_id(),
            utility=swap.utility,
            line=each.line,
            starts_at=each.starts_at,
            ends_at=each.ends_at,
            person_id=each.taker,
            made_by=work.actor.name,
        )
        work.session.add(override)
    work.session.flush()
    phone_schedule.publish(work, swap.utility)


def _end_others(work: Work, swap: DutySwap) -> None:
    """Withdraw the requester's other open swaps for an overlapping period on the same tier."""
    for each in roster.list_swaps(work.session, swap.utility, work.now):
        is_same = (each.asked_by, each.line) == (swap.asked_by, swap.line)
        if is_same and each.starts_at < swap.ends_at and swap.starts_at < each.ends_at:
            each.state = "withdraw"


def _facts(swap: DutySwap) -> dict[str, str]:
    return {
        "state": swap.state,
        "line": swap.line,
        "starts_at": swap.starts_at.isoformat(),
        "ends_at": swap.ends_at.isoformat(),
        "asked_by": swap.asked_by,
        "asked": swap.asked,
    }


def _notify(work: Work, key: str, swap: DutySwap, *, to: str) -> None:
    def values(language: Language) -> dict[str, str]:
        fields = {
            "name": work.actor.name,
            "starts": show_datetime(swap.starts_at, language),
            "ends": show_datetime(swap.ends_at, language),
            "link": links.operator(PAGE),
        }
        if key == "swap_declined":
            return fields
        return {**fields, "in_return": _in_return(swap, key, work.actor.name, language)}

    queue_message(work, key, [capacities.in_role(to, "duty_officer")], values, about=swap.id)


def _in_return(swap: DutySwap, key: str, name: str, language: Language) -> str:
    """Return a sentence about the shift offered in exchange, or an empty string if there is
    none.
    """
    if swap.return_starts_at is None or swap.return_ends_at is None:
        return ""
    starts, ends = (
        show_datetime(each, language) for each in (swap.return_starts_at, swap.return_ends_at)
    )
    return " " + word(f"in_return.{key}", language, name=name, starts=starts, ends=ends)
