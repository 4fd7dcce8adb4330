"""Requests for the calendar of orders, planned starts and deadlines."""

from __future__ import annotations

from pydantic import ConfigDict, Field

from services.cases.contract.types.calendar import Calendar
from services.chassis.messages import Query, firm, staff
from services.chassis.norway import Day


class GetCalendar(Query[Calendar]):
    """Return a firm's orders, planned starts, deadlines and permit obligations, or a zone's orders
    and starts.

    Rejected and cancelled orders are included, marked by their status.
    """

    access = firm(scope="cases:read") | staff()
    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    from_: Day | None = Field(default=None, alias="from")
    """First day; defaults to this week's Monday."""
    to: Day | None = None
    """Last day, at most 120 days after the first; defaults to the following Sunday."""
    zone: str = Field(default="", max_length=40)
    """Zone filter, for staff; empty means all zones."""
