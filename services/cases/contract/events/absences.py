"""Events about approvers' absences."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Event


class StandInBegan(Event):
    """An approver's absence has begun, and a substitute now acts for them."""

    aggregate_kind: ClassVar[str] = "absence"
    aggregate_field: ClassVar[str] = "person_id"

    person_id: str
    name: str
    stand_in: PersonRef
    ends_at: datetime
    waiting: int
    """Number of proposed decisions awaiting approval."""
