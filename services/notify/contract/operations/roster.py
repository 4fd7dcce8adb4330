"""The roster of the duty centre (duty officer, administrator). All refuse RoleMissing."""

from __future__ import annotations

from datetime import date

from pydantic import AwareDatetime, Field

from services.chassis.messages import Command, Edit, Nothing, Query
from services.chassis.norway import Instant
from services.notify.contract.types.on_call import DutyLine, Watches
from services.notify.contract.types.roster import (
    NewRotation,
    OverrideView,
    Person,
    Rosters,
    RotationView,
)


class ListRosters(Query[Rosters]):
    """Every line for some weeks ahead, with the gaps and double bookings in it."""

    weeks: int = Field(default=8, ge=1, le=26)


class ListOwnShifts(Query[Watches]):
    """When oneself is on call: shifts that end after one instant and begin before another."""

    after: AwareDatetime
    before: AwareDatetime


class SetRotation(NewRotation, Edit[RotationView]):
    """Who takes turns on the line from a day on; takes the place of one that begins that day.

    Who has the line soon, or no more, is told. `seen` is the `rotations_version` of the rosters.
    Refuses NotADutyOfficer, Overtaken.
    """

    line: DutyLine


class RemoveRotation(Edit[Nothing]):
    """The rotation before it goes on instead; told and `seen` as when one is set.

    Refuses RosterEntryNotFound, Overtaken.
    """

    line: DutyLine
    begins_on: date


class MakeOverride(Command[OverrideView]):
    """Somebody takes the line over for a while. Refuses BadInterval, NotADutyOfficer."""

    line: DutyLine
    starts_at: Instant
    ends_at: Instant
    person_id: Person


class RemoveOverride(Command[Nothing]):
    """It counts no more from now on. Refuses RosterEntryNotFound."""

    override_id: str
