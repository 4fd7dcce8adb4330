"""The stages of a repair order, and which order a notice of completed work is for."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from itertools import product

from pydantic import BaseModel, ConfigDict

from services.cases.contract.types.enums import RepairStage, Status
from services.cases.contract.types.owners import AppealBody
from services.chassis.norway import Property
from services.chassis.norway.same_place import Place


class Terms(BaseModel):
    """What an order stores besides its form and its decision."""

    model_config = ConfigDict(frozen=True)

    incident: str = ""
    respond_by: date
    repair_by: date | None = None
    """None until the order is issued, and again once it is set aside."""
    appeal_body: AppealBody | None = None
    notices: dict[str, str] = {}
    """The numbers of the accepted notices, by case id."""

    @property
    def due_on(self) -> date:
        return self.repair_by or self.respond_by

    def stage(self, status: Status, today: date) -> RepairStage:
        if status == "appealed":
            return "appealed"
        if status == "closed":
            return "fulfilled" if self.notices else "revoked"
        if self.repair_by is None:
            return "advance_notice"
        return "overdue" if self.repair_by < today else "ordered"


class Fulfils(BaseModel):
    """What an accepted notice stores."""

    order_id: str


def is_same_place(ordered: Sequence[Property], reported: Sequence[Property]) -> bool:
    """Return whether the lists share a place. A notice may omit what the order says."""
    pairs = product(map(Place.of, ordered), map(Place.of, reported))
    return any(one.may_be(other.completed_by(one)) for one, other in pairs)
