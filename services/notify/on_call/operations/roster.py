"""Operations on the on-call roster: rotations and overrides."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Nothing
from services.notify.contract.errors import BadInterval, NotADutyOfficer, RosterEntryNotFound
from services.notify.contract.operations.roster import (
    ListOwnShifts,
    ListRosters,
    MakeOverride,
    RemoveOverride,
    RemoveRotation,
    SetRotation,
)
from services.notify.contract.types.on_call import Watches
from services.notify.contract.types.roster import (
    FlawView,
    OverrideView,
    Rosters,
    RosterView,
    RotationView,
)
from services.notify.on_call import phone_schedule
from services.notify.on_call.model import DutyOverride, DutyRotation
from services.notify.on_call.roster_changes import announce_rotation_change, notify_change
from services.notify.on_call.rules.roster import LINES, Line, Rotation, flaws
from services.notify.on_call.store import escalation, phones, roster
from services.notify.on_call.views import People, duty_officers, swap_view, watch, with_former

FURTHEST = timedelta(days=366)
"""How far from today a rotation may start or an override end. Also bounds a shift's length."""


def list_rosters(request: ListRosters, work: Work) -> Rosters:
    """Return all rosters from now, with their gaps, conflicts and open swaps."""
    session, utility, now = work.session, work.actor.utility, work.now
    plan = roster.roster(session, utility, now)
    until = now + timedelta(weeks=request.weeks)
    shifts = {line: plan.shifts(line, now, until) for line in LINES if plan.lines}
    rotations = {line: plan.planned(line, now) for line in LINES}
    overrides = roster.list_overrides(session, utility, now)
    swaps = roster.list_swaps(session, utility, now)
    named = [
        *(shift.person for found in shifts.values() for shift in found),
        *(person for found in rotations.values() for each in found for person in each.people),
        *(row.person_id for row in overrides),
        *(person for row in swaps for person in (row.asked_by, row.asked)),
    ]
    officers = duty_officers(session, utility)
    known = with_former(session, officers, named)
    mobiles = {person for person, each in known.items() if each.phone}
    return Rosters(
        items=[
            RosterView(
                roster_id=line,
                rotations=[_rotation(each, known) for each in rotations[line]],
                overrides=[_override(row, known) for row in overrides if row.line == line],
                shifts=[watch(line, shift, known) for shift in shifts.get(line, ())],
            )
            for line in LINES
        ],
        flaws=[
            FlawView(
                fault=flaw.fault,
                line=flaw.line,
                starts_at=flaw.starts_at,
                ends_at=flaw.ends_at,
                person=known[flaw.person] if flaw.person else None,
            )
            for flaw in flaws(shifts, mobiles)
        ],
        swaps=[swap_view(row, known, plan, now) for row in swaps],
        people=list(officers.values()),
        rotations_version=roster.rotations_version(session, utility),
        phones=phones.phones(session, utility),
        phones_version=phones.phones_version(session, utility),
        has_backup=min(escalation.phone_counts(session, utility, now).values()) > 1,
    )


def list_own_shifts(request: ListOwnShifts, work: Work) -> Watches:
    """List the caller's shifts that overlap the period, untrimmed. Empty if not on the roster."""
    actor = work.actor
    start, end = request.after - FURTHEST, min(request.before, request.after + FURTHEST)
    plan = roster.roster(work.session, actor.utility, start)
    known = with_former(work.session, {}, [actor.user_id])
    own = [
        watch(line, shift, known)
        for line in plan.lines
        for shift in plan.shifts(line, start, end)
        if shift.person == actor.user_id and shift.ends_at > request.after
    ]
    return Watches(items=sorted(own, key=lambda each: each.starts_at))


def set_rotation(request: SetRotation, work: Work) -> RotationView:
    if abs(request.begins_on - work.now.date()) > FURTHEST:
        raise InvalidRequest(errors=[FieldError(field="begins_on", code="date_invalid")])
    known = _duty_officers(work, request.people)
    new = DutyRotation(
        id=ids.new_id(),
        utility=work.actor.utility,
        saved_at=work.now,
        **{name: value for name, value in request if name not in ("seen", "confirmed")},
    )
    rotation = roster.as_rotation(new)
    rows = _lock_rotations(work, request.line)
    replaced = [row for row in rows if rotation.replaces(roster.as_rotation(row), work.now)]
    _change_rotations(request, work, replaced, new)
    work.record("rotation_set", chain=_chain(work), facts=_facts(request))
    return _rotation(rotation, known)


def remove_rotation(request: RemoveRotation, work: Work) -> Nothing:
    rows = _lock_rotations(work, request.line)
    removed = [row for row in rows if row.begins_on == request.begins_on]
    if not removed:
        raise RosterEntryNotFound
    _change_rotations(request, work, removed)
    work.record("rotation_removed", chain=_chain(work), facts=_facts(request))
    return Nothing()


def make_override(request: MakeOverride, work: Work) -> OverrideView:
    """Create an override that starts no earlier than now, so that history is unchanged.

    Raises BadInterval, NotADutyOfficer.
    """
    starts_at = max(request.starts_at, work.now)
    if not starts_at < request.ends_at <= work.now + FURTHEST:
        raise BadInterval
    known = _duty_officers(work, [request.person_id])
    before = roster.roster(work.session, work.actor.utility, work.now)
    override = DutyOverride(
        id=ids.new_id(),
        utility=work.actor.utility,
        line=request.line,
        starts_at=starts_at,
        ends_at=request.ends_at,
        person_id=request.person_id,
        made_by=work.actor.name,
    )
    work.session.add(override)
    work.record("override_made", chain=_chain(work), facts=request.model_dump(mode="json"))
    _publish_schedule(work)
    notify_change(work, before, request.line, starts_at, request.ends_at)
    return _override(override, known)


def remove_override(request: RemoveOverride, work: Work) -> Nothing:
    """End an override now, or delete it if it has not started.

    Raises RosterEntryNotFound.
    """
    row = work.session.get(DutyOverride, request.override_id)
    if row is None or row.utility != work.actor.utility or row.ends_at <= work.now:
        raise RosterEntryNotFound
    before = roster.roster(work.session, work.actor.utility, work.now)
    line, starts_at, ends_at = row.line, max(row.starts_at, work.now), row.ends_at
    if row.starts_at < work.now:
        row.ends_at = work.now
    else:
        work.session.delete(row)
    facts = {"line": row.line, "person_id": row.person_id}
    work.record("override_removed", chain=_chain(work), facts=facts)
    _publish_schedule(work)
    notify_change(work, before, line, starts_at, ends_at)
    return Nothing()


def _lock_rotations(work: Work, line: Line) -> list[DutyRotation]:
    """Lock the roster and return the tier's rotations."""
    roster.lock(work.session, work.actor.utility)
    return [x for x in roster.list_rotations(work.session, work.actor.utility) if x.line == line]


def _change_rotations(
    request: SetRotation | RemoveRotation,
    work: Work,
    ended: Iterable[DutyRotation],
    *added: DutyRotation,
) -> None:
    """End and add rotations as of now. Raises Overtaken if the caller has not seen the latest."""
    request.ensure_newest(roster.rotations_version(work.session, work.actor.utility))
    before = roster.roster(work.session, work.actor.utility, work.now)
    for row in ended:
        row.removed_at = work.now
    work.session.add_all(added)
    _publish_schedule(work)
    announce_rotation_change(work, before, request.line)


def _facts(request: SetRotation | RemoveRotation) -> dict[str, Any]:
    return request.model_dump(mode="json", exclude={"seen", "confirmed"})


def _chain(work: Work) -> str:
    return f"on_call:{work.actor.utility}"


def _publish_schedule(work: Work) -> None:
    work.session.flush()
    phone_schedule.publish(work, work.actor.utility)


def _duty_officers(work: Work, wanted: Iterable[str]) -> People:
    """Return all duty officers. Raises NotADutyOfficer if anyone in `wanted` is not among them."""
    known = duty_officers(work.session, work.actor.utility)
    if not known.keys() >= set(wanted):
        raise NotADutyOfficer
    return known


def _rotation(rotation: Rotation, known: People) -> RotationView:
    return RotationView(
        begins_on=rotation.begins_on,
        hand_over=rotation.hand_over,
        days=rotation.days,
        people=[known[person] for person in rotation.people],
    )


def _override(row: DutyOverride, known: People) -> OverrideView:
    return OverrideView(
        override_id=row.id,
        starts_at=row.starts_at,
        ends_at=row.ends_at,
        person=known[row.person_id],
        made_by=row.made_by,
    )
