"""What happens to an incident."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event
from services.notify.contract.types.incidents import IncidentState, LogKind


class IncidentEvent(Event):
    """Something happened to one."""

    aggregate_kind: ClassVar[str] = "incident"
    aggregate_field: ClassVar[str] = "reference"

    reference: str


class IncidentReported(IncidentEvent):
    """The duty centre has it."""

    severity: int


class PageAccepted(IncidentEvent):
    """The provider has accepted the first ring, or, while the phone may not be called more often,
    the text: the lifeline stands down.
    """

    channel: str
    at: datetime
    also: list[str] = []
    """Further incidents the same call tells of."""


class IncidentAcknowledged(IncidentEvent):
    """Somebody took it."""

    by: str
    at: datetime
    also: list[str] = []
    """Further incidents taken with the same key press: those the call told of."""


class IncidentChanged(IncidentEvent):
    """The duty centre has done something about it, or found something out."""

    what: LogKind
    state: IncidentState
    by: str
    at: datetime


class IncidentPhotoRemoved(IncidentEvent):
    """The duty centre does not want to keep a photo."""

    document_id: str
    by: str


class IncidentResolved(IncidentEvent):
    """The duty officer closed it."""

    by: str
    at: datetime


class FirmHandledIncident(IncidentEvent):
    """It is closed, and a firm did the work, which it has not applied for."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"description"})

    orgnr: str
    place: str
    description: str


class SourceResolved(IncidentEvent):
    """The duty officer closed every open incident of the source that sent this one."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"closed"})

    by: str
    at: datetime
    source: str
    count: int
    closed: list[str] = []
    """Their references."""


class IncidentReopened(IncidentEvent):
    """The duty officer undid a closing; `count` incidents are open again."""

    by: str
    at: datetime
    count: int
