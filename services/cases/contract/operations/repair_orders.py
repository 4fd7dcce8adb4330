"""Requests that list and look up repair orders."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.readers import FIRM_WRITERS, STAFF_READERS
from services.cases.contract.types.owners import RepairDemand, RepairOrderPage
from services.chassis.messages import MovingList, OneLine, Query, firm, staff


class ListRepairOrders(MovingList, Query[RepairOrderPage]):
    """List the open repair orders by deadline, or the ended ones with the latest deadline first."""

    access = staff(*STAFF_READERS)

    ended: bool = False
    cursor: str = Field(default="", max_length=200)


class LookUpRepairOrder(Query[RepairDemand]):
    """Get what an order demands. Raises FirmNotApproved, and InvalidRequest unless both match."""

    access = firm(*FIRM_WRITERS, scope="cases:write")

    number: Annotated[str, Field(min_length=1, max_length=60), OneLine]
    address: Annotated[str, Field(min_length=1, max_length=200), OneLine]
    """The street address, or the cadastral number as `164/123`."""
