"""Events about bulk reassignment of cases."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Event


class CasesHandedOver(Event):
    """Several cases were reassigned or unassigned at once; each also gets a `CaseAssigned`
    event.
    """

    aggregate_kind: ClassVar[str] = "handover"
    aggregate_field: ClassVar[str] = "handover_id"

    handover_id: str
    given_by: PersonRef
    given_to: PersonRef | None
    count: int
    taken_from: dict[str, int]
    """Number of cases taken from each previous caseworker, by person id."""
