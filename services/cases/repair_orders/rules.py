"""The stages of a repair order, and which order a notice of completed work is for."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from pydantic import BaseModel, ConfigDict

from services.cases.contract.types.enums import RepairStage, Status
from services.cases.contract.types.owners import AppealBody
from services.chassis.norway import Property
from services.chassis.norway.places import CadastralNumber, parse, parse_street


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
    """Return whether the lists share a plot, with no conflicting lease, section or address."""
    return any(
        one.plot == other.plot
        and _agree(one.fnr, other.fnr)
        and _agree(one.snr, other.snr)
        and _may_be_same(one.address, other.address)
        for one in ordered
        for other in reported
    )


def is_named(place: Property, typed: str) -> bool:
    """Return whether a typed street address or cadastral number is this property's."""
    named = parse(typed)
    if isinstance(named, CadastralNumber):
        return (named.gnr, named.bnr) == (place.gnr, place.bnr)
    return bool(named and place.address) and _may_be_same(typed, place.address)


def _may_be_same(address: str, other_address: str) -> bool:
    one, other = parse_street(address), parse_street(other_address)
    has_houses = one.houses or other.houses
    is_same = one.shares_house(other) if has_houses else one.street == other.street
    return not (address and other_address) or (is_same and not one.is_other_flat(other))


def _agree(one: object, other: object) -> bool:
    return one == other or not one or not other
