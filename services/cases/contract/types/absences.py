"""Types for approvers' absences."""

from __future__ import annotations

from datetime import date

from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message


class AbsenceView(Message):
    """An approver's absence (dates inclusive) and the substitute who decides meanwhile."""

    person: PersonRef
    stand_in: PersonRef
    starts_on: date
    ends_on: date


class Absences(Message):
    """Current and upcoming absences, soonest first, and the approvers who can be selected."""

    items: list[AbsenceView]
    approvers: list[PersonRef]
