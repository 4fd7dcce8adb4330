"""Types for the history of one property: its cases, meters, separators, orders and surveys."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from services.cases.contract.types.approvals import Meaning
from services.cases.contract.types.enums import (
    ItemStatus,
    OrderKind,
    OrderStatus,
    Stage,
    Status,
    Texts,
)
from services.cases.contract.types.map import LineString, Polygon
from services.cases.contract.types.parties import (
    ApplicantView,
    CaseLink,
    FirmRef,
    firm_as_applicant,
)
from services.chassis.messages import Message
from services.chassis.norway import Latitude, Longitude

MeterEvent = Literal["fitted", "removed", "mentioned"]
"""What a case reports about a meter; `mentioned` if it names the meter without changing it."""


class PropertyPosition(Message):
    """A point on a property, in degrees."""

    lat: Latitude
    lon: Longitude


class PropertyCase(Message):
    """A case on a property."""

    case_id: str
    number: str | None
    type: str
    type_title: Texts
    title: str
    status: Status
    noted: bool
    """Whether the status `approved` means that a notice was accepted, without a decision."""
    stage: Stage | None = None
    meaning: Meaning | None = None
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    created_at: datetime
    submitted_at: datetime | None
    decided_at: datetime | None
    started_at: datetime | None
    completed_on: date | None
    former_until: datetime | None = None
    """When the case was transferred from the caller's firm; the other fields date from then."""


class PropertyMeterReport(Message):
    """What one case reports about a meter."""

    case: CaseLink
    event: MeterEvent
    at: datetime
    """When the case was submitted."""


class PropertyMeter(Message):
    """A water meter that a case on the property names."""

    number: str
    state: MeterEvent
    """The latest fitting or removal in `reports`; `mentioned` if there is neither."""
    reports: list[PropertyMeterReport]
    """Newest first."""


class SeparatorDuty(Message):
    """A report on, or an inspection of, a separator that its permit requires."""

    label: Texts
    due_at: datetime
    answered_at: datetime | None


class PropertySeparator(Message):
    """A grease or oil separator, as one case describes it."""

    case: CaseLink
    type_title: Texts
    status: Status
    """The status of the case."""
    make: str
    size: float | None
    """Nominal size in l/s."""
    duties: list[SeparatorDuty]


class PropertyOrder(Message):
    """A work order on one of the property's cases."""

    order_id: str
    number: str
    case: CaseLink
    kind: OrderKind
    kind_title: Texts
    status: OrderStatus
    created_at: datetime
    starts_at: datetime | None


class PropertySurvey(Message):
    """An as-built survey that was delivered on one of the property's cases."""

    case: CaseLink
    status: ItemStatus
    delivered_at: datetime
    document_ids: list[str]


class PropertyDrawing(Message):
    """A route or area drawn in the form of one of the property's cases."""

    case: CaseLink
    label: Texts
    geometry: LineString | Polygon


class PropertyHistory(Message):
    """What the caller's cases say about a property. Every list has the newest first."""

    key: str
    """Municipality number, gnr and bnr, such as `4601-164-123`."""
    kommunenr: str
    gnr: int
    bnr: int
    addresses: list[str] = []
    positions: list[PropertyPosition] = []
    cases: list[PropertyCase] = []
    """At most 500; the other lists cover these cases."""
    total: int = 0
    """The number of cases that the caller may see on the property."""
    meters: list[PropertyMeter] = []
    separators: list[PropertySeparator] = []
    orders: list[PropertyOrder] = []
    surveys: list[PropertySurvey] = []
    drawings: list[PropertyDrawing] = []
