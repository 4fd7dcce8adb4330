"""The query of the staff's search page."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.search import SearchContent
from services.chassis.messages import OneLine, Query, staff


class LoadSearch(Query[SearchContent]):
    """Search the utility's cases, properties, meters and orders."""

    access = staff(*STAFF_READERS)

    q: Annotated[str, Field(min_length=1, max_length=100), OneLine]
    limit: int = Field(default=10, ge=1, le=100)
    """The most hits of each kind."""
    with_meters: bool = True
    with_orders: bool = True
