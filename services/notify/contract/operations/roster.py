"""Requests for the on-call roster."""

from __future__ import annotations

from datetime import date

from pydantic import AwareDatetime, Field

from services.chassis.messages import SAME_VALUES, Command, Confirmable, Edit, Nothing, Query, staff
from services.chassis.norway import Instant
from services.notify.contract.roles import DUTY
from services.notify.contract.types.on_call import DutyLine, Watches
from services.notify.contract.types.roster import (
    NewRotation,
    OverrideView,
    Person,
    Rosters,
    RotationView,
)


class ListRosters(Query[Rosters]):
    """Get the roster of each on-call tier for the coming weeks, with gaps and double bookings."""

    access = staff(*DUTY)

    weeks: int = Field(default=8, ge=1, le=26)


class ListOwnShifts(Query[Watches]):
    """List the caller's on-call shifts that overlap the period from `after` to `before`."""

    access = staff()

    after: AwareDatetime
    before: AwareDatetime


class SetRotation(NewRotation, Edit[RotationView], Confirmable):
    """Set an on-call tier's rotation from a date, or from now if its start has passed.

    It replaces a rotation with the same date, and any with a later date that has started. Past
    shifts are unchanged. If other shifts change, the request must be confirmed, and the people
    concerned are notified. `seen` is `Rosters.rotations_version`. Raises NotADutyOfficer,
    Overtaken.
    """

    access = staff(*DUTY)
    already_done = SAME_VALUES

    line: DutyLine


class RemoveRotation(Edit[Nothing], Confirmable):
    """Remove a rotation, so that the previous one continues.

    Past shifts, questions, notifications and `seen` work as in `SetRotation`. Raises
    RosterEntryNotFound, Overtaken.
    """

    access = staff(*DUTY)

    line: DutyLine
    begins_on: date


class MakeOverride(Command[OverrideView]):
    """Assign an on-call tier to a person for a period. Raises BadInterval, NotADutyOfficer."""

    access = staff(*DUTY)

    line: DutyLine
    starts_at: Instant
    ends_at: Instant
    person_id: Person


class RemoveOverride(Command[Nothing]):
    """End a roster override now. Raises RosterEntryNotFound."""

    access = staff(*DUTY)

    override_id: str
