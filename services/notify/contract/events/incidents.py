"""Incident events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event
from services.notify.contract.types.incidents import IncidentState, LogKind


class IncidentEvent(Event):
    """Base class of the events about one incident."""

    aggregate_kind: ClassVar[str] = "incident"
    aggregate_field: ClassVar[str] = "reference"

    reference: str


class IncidentReported(IncidentEvent):
    """An incident was reported to the duty centre."""

    severity: int


class PageAccepted(IncidentEvent):
    """The provider accepted the first page for an incident, so the lifeline cancels its own call.

    The page is a call, or an SMS while calls to the phone are rate-limited.
    """

    channel: str
    at: datetime
    also: list[str] = []
    """References of other incidents covered by the same call."""


class IncidentAcknowledged(IncidentEvent):
    """A person acknowledged the incident and is now responsible for it."""

    by: str
    at: datetime


class IncidentChanged(IncidentEvent):
    """The duty centre recorded an action or a finding on the incident."""

    what: LogKind
    state: IncidentState
    by: str
    at: datetime


class IncidentPhotoRemoved(IncidentEvent):
    """The duty centre removed a photo from the incident."""

    document_id: str
    by: str


class IncidentResolved(IncidentEvent):
    """A duty officer closed the incident."""

    by: str
    at: datetime


class FirmHandledIncident(IncidentEvent):
    """An incident was closed after a firm did work for which it has not yet applied."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"description"})

    orgnr: str
    place: str
    description: str


class IncidentWaterChanged(IncidentEvent):
    """A person recorded that the water of a shut-off order is off, or on.

    If that was done in a public notice and there is no incident, `reference` is the order's id.
    """

    order_id: str
    is_on: bool
    by: str
    at: datetime | None = None
    """When it happened; None for the time of the event."""


class SourceResolved(IncidentEvent):
    """A duty officer closed the open incidents reported from the same network as this one."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"closed"})

    by: str
    at: datetime
    source: str
    count: int
    closed: list[str] = []
    """The references of the closed incidents."""


class IncidentReopened(IncidentEvent):
    """A duty officer reopened `count` incidents that had been closed together."""

    by: str
    at: datetime
    count: int
