"""Ask about and notify changes to shifts, and report a person on the roster who is unreachable."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_datetime
from services.chassis.messages import FieldError, Question
from services.notify.contract.roles import DUTY
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.directory import store as contacts
from services.notify.on_call.rules.effects import Effect, effects
from services.notify.on_call.rules.roster import Handover, Line, Override, Roster, Shift, handovers
from services.notify.on_call.store import roster
from services.notify.on_call.views import given_shifts

PAGE = "/vaktplan"
LOOKED_AHEAD = timedelta(weeks=8)


def notify_change(
    work: Work, before: Roster, line: Line, starts_at: datetime, ends_at: datetime
) -> None:
    """Notify the new and previous holders of a changed period, except the actor."""
    after = roster.roster(work.session, work.actor.utility, work.now)
    shifts = [plan.shifts(line, starts_at, ends_at) for plan in (before, after)]
    for change in handovers(*shifts):
        _notify(work, "shift_given", line, change, to=change.taker)
        _notify(work, "shift_taken", line, change, to=change.holder)


def announce_rotation_change(work: Work, before: Roster, line: Line) -> None:
    """Ask the planner to confirm a change's effects, then notify each other person once."""
    session, utility, now = work.session, work.actor.utility, work.now
    swaps = [
        Override(each.starts_at, each.ends_at, each.taker)
        for swap in roster.list_swaps(session, utility, now)
        for each in given_shifts(swap, now)
        if each.line == line and each.ends_at > now
    ]
    found = effects(before, roster.roster(session, utility, now), line, swaps, now)
    names = roster.names(session, {each.person for each in found if each.person})
    if work.checks.ask(*(_question(each, line, names, now) for each in found)):
        for person in sorted(names.keys() - {work.actor.user_id}):
            _notify_effects(work, line, person, [each for each in found if each.person == person])


def _question(effect: Effect, line: Line, names: Mapping[str, str], now: datetime) -> Question:
    facts = {"starts": effect.starts_at.isoformat()}
    if effect.person and effect.ends_at:
        facts |= {"name": names[effect.person], "ends": effect.ends_at.isoformat()}
    # A period that starts now must still be the same when the planner has confirmed it.
    start = None if effect.starts_at == now else effect.starts_at
    about = [line, effect.kind, effect.person, start, effect.ends_at]
    return Question("shifts_change", about, FieldError(field="", code=effect.kind, facts=facts))


def _notify_effects(work: Work, line: Line, person: str, own: Sequence[Effect]) -> None:
    """Send one message, with the earliest effect of each kind so that the SMS stays short."""
    first = {x.kind: x for x in sorted(own, key=lambda x: x.starts_at, reverse=True)}

    def values(language: Language) -> dict[str, str]:
        changes = (
            word(
                f"rotation_effect.{each.kind}",
                language,
                line=word(f"duty_line.{line}", language),
                starts=show_datetime(each.starts_at, language),
                ends=show_datetime(each.ends_at, language),
            )
            for each in own
            if each is first[each.kind] and each.ends_at
        )
        return {"by": work.actor.name, "effects": " ".join(changes), "link": links.operator(PAGE)}

    to = [capacities.in_role(person, "duty_officer")]
    queue_message(work, "shift_rotation_changed", to, values, about=ids.new_id())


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
