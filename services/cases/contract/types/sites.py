"""Types for the work near a position, which the duty centre sees beside an incident."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.drafts import CaseRef
from services.cases.contract.types.enums import OrderStatus
from services.chassis.messages import Message

TrenchState = Literal["started", "planned"]
"""`started`: the firm has reported the start. `planned`: it has not, but the approved dates or an
order for today suggest that it is digging.
"""


class SiteContact(Message):
    """A person to call about a site."""

    name: str
    phone: str
    """In E.164 format."""


class SiteShutOff(Message):
    """A shut-off that is scheduled for today, or whose water has not been turned on again."""

    order_id: str
    number: str
    status: OrderStatus
    starts_at: datetime | None
    ends_at: datetime | None
    water_is_off: bool


class Site(Message):
    """A case near the position."""

    case: CaseRef
    firm_id: str
    firm_name: str
    metres: int
    """Distance to the nearest of the case's properties and drawn routes."""
    lat: float
    lon: float
    """That nearest point."""


class WorkSite(Site):
    """A case with a trench, a shut-off or both."""

    trench: TrenchState | None
    shut_offs: list[SiteShutOff]
    contacts: list[SiteContact]
    """Best first: the person on site for today's order, then the form's person in charge."""
    contact_person_id: str
    """The case's contact in the firm, for when `contacts` is empty."""


class SurveyedSite(Site):
    """A case whose pipes were surveyed recently, and so may be missing from the pipe register."""

    delivered_at: datetime
    approved: bool


class WorkNearby(Message):
    """The work within `radius` metres of a position, nearest first."""

    radius: int
    sites: list[WorkSite]
    surveys: list[SurveyedSite]
