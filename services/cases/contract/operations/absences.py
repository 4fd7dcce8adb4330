"""Approvers who are away, and their stand-ins."""

from __future__ import annotations

from services.cases.contract.types.absences import Absences
from services.chassis.messages import Command, Query
from services.chassis.norway import Day


class ListAbsences(Query[Absences]):
    """Who is away (approver, administrator)."""


class AddAbsence(Command[Absences]):
    """An approver is away, and another stands in; one absence at a time.

    Refuses InvalidRequest for days that have passed or are turned round, for somebody who is away
    already, and for a stand-in who is no approver, or away as well.
    """

    person_id: str
    stand_in_id: str
    starts_on: Day
    ends_on: Day


class EndAbsence(Command[Absences]):
    """They are back, or do not go."""

    person_id: str
