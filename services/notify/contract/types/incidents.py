"""Incidents as the duty centre sees them."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message, OneLine
from services.chassis.messages.photos import Taken
from services.notify.contract.types.emergencies import (
    EmergencyReport,
    Hazard,
    ReporterRole,
    WaterState,
)
from services.notify.contract.types.texts import Texts

IncidentState = Literal[
    "reported",
    "acknowledged",
    "crew_sent",
    "on_site",
    "water_off",
    "under_repair",
    "water_on",
    "flushing",
    "resolved",
]
"""The states of an incident. `flushing` lasts until the water samples are clean."""
IncidentStep = Literal["send_crew", "arrive", "shut_off", "start_repair", "turn_on", "flush"]
"""The steps of handling an incident, in their usual order."""
LogKind = (
    IncidentStep
    | Literal[
        "report",
        "recording",
        "photo",
        "photo_refused",
        "remove_photo",
        "ring",
        "ring_by_lifeline",
        "ring_next",
        "acknowledge",
        "ask_colleague",
        "take_over",
        "note",
        "write_down",
        "describe",
        "tell_public",
        "order",
        "application",
        "documentation",
        "join",
        "part",
        "leave_off",
        "resolve",
        "reopen",
    ]
)
IncidentCause = Literal[
    "main_break",
    "service_pipe",
    "valve",
    "digging",
    "frost",
    "blockage",
    "stormwater",
    "pumping",
    "nothing_wrong",
    "false_report",
    "other",
    "unknown",
]


class JoinedReport(Message):
    """Another report of the same incident."""

    reference: str
    reported_at: datetime
    place: str
    description: str
    reporter_name: str
    reporter_phone: str


class IncidentRow(Message):
    """An incident in the duty centre's list."""

    reference: str
    reported_at: datetime
    severity: int
    place: str
    description: str
    reporter_name: str
    reporter_phone: str
    state: IncidentState
    paged_at: datetime | None
    acknowledged_at: datetime | None
    acknowledged_by: str | None
    acknowledged_phone: str | None = None
    """The phone number of the person who acknowledged the incident."""
    acknowledged_by_id: str | None = None
    """The id of the person who acknowledged the incident, if known."""
    called_at: datetime | None = None
    calls: int = 0
    """The number of calls made about the incident, the latest at `called_at`."""
    hazards: list[Hazard] = []
    """The hazards named in any of the incident's reports."""
    water_off: WaterState = "unknown"
    unwritten: bool = False
    """Whether this is a phone call whose content has not been recorded yet."""
    resolved_at: datetime | None = None
    resolved_by: str | None = None
    note: str | None = None
    """What was done, as the duty officer wrote when closing it."""
    cause: IncidentCause | None = None
    joined: list[JoinedReport] = []
    """The other reports that were merged into this incident."""
    source: str = ""
    """An opaque hash of the reporter's network; empty if unknown."""
    same_source: int = 0
    """The number of unresolved incidents from the same network, including this one."""


class Incidents(Message):
    """A list of incidents, most severe first."""

    items: list[IncidentRow]


class PlaceLeftOff(Message):
    """The place of a closed incident, where the water is off or a public notice says so."""

    reference: str
    place: str
    closed_at: datetime
    version_token: str = ""
    outdated_notice: str | None = None
    """Set if the water is on: the id of the notice that still says that it is off."""


class PlacesLeftOff(Message):
    """The closed incidents without water, the most recently closed first."""

    items: list[PlaceLeftOff]


class IncidentFacts(Message):
    """The duty centre's findings on an incident, and the crew or firm that it sent."""

    streets: Annotated[str, Field(max_length=1000), Lines] = ""
    """The streets that have no water or discoloured water."""
    crew: Annotated[str, Field(max_length=200), OneLine] = ""
    orgnr: str = ""
    """The organisation number of the firm doing the work; empty if the utility does it."""
    firm: str = ""
    case_number: Annotated[str, Field(max_length=40), OneLine] = ""
    case_id: str = ""
    """The id of the linked case; empty if the case number was typed in."""
    order_id: str = ""
    asked_firm: str = ""
    """The organisation number of the firm that was asked to document its work."""


class Colleague(Message):
    """Another duty officer at the same utility."""

    person_id: str
    name: str
    phone: str


class IncidentPhoto(Taken):
    """An inspected incident photo, stored by the documents service."""

    document_id: str


class LogEntry(Message):
    """An entry in an incident's log."""

    at: datetime
    kind: LogKind
    by: str = ""
    """The person who acted or, for a call, who was called."""
    phone: str = ""
    text: str = ""
    report: str = ""
    """The merged report that the entry belongs to; empty for the main incident."""
    answered: bool | None = None
    """Whether the call was answered; None while unknown."""
    photo: IncidentPhoto | None = None
    """The entry's photo; None if it has none or the photo was removed."""


class Log(Message):
    """An incident's log entries, oldest first."""

    items: list[LogEntry]


class IncidentNotice(Message):
    """The latest published notice, or a draft, about an incident."""

    notice_id: str
    title: Texts
    is_published: bool
    holds: bool
    """Whether the notice is currently in effect."""
    may_end: bool
    """Whether a "water is back" notice can follow this one."""


class IncidentView(IncidentRow):
    """An incident with all its details and its log."""

    version_token: str = ""
    """Send it with an action, which is then refused if the incident has changed since."""
    report: EmergencyReport
    """The report as submitted, for prefilling the edit form."""
    lat: float | None = None
    lon: float | None = None
    reporter_role: ReporterRole = "other"
    facts: IncidentFacts = IncidentFacts()
    part_of: str | None = None
    """The incident that this one was merged into."""
    asked: str = ""
    """A colleague who was asked to take over, and has not yet."""
    asked_id: str = ""
    asked_phone: str = ""
    colleagues: list[Colleague] = []
    """The duty officers who can be asked to take over."""
    has_one_phone: bool = False
    """Whether the escalation has nobody else to call, so that it calls the same phone again."""
    is_reported_off: bool = False
    """Whether only a reporter says that the water is off."""
    is_unannounced: bool = False
    """Whether the water is off, and no public notice says so for all its reports."""
    unlocated: dict[str, str] = {}
    """The address of each report that has no position, by reference."""
    nearby_reports: list[JoinedReport] = []
    """Other open incidents within 300 m or, without a position, in the same street."""
    is_water_off: bool = False
    """Whether the crew has shut off the water and not yet turned it on again."""
    steps: list[IncidentStep] = []
    """The steps that can be recorded next, in their usual order."""
    next_step: IncidentStep | None = None
    """The suggested next step."""
    log: list[LogEntry] = []
    notices: list[IncidentNotice] = []


class Alarm(Message):
    """The content of an alarm call about an incident."""

    report: EmergencyReport
    asked_by: str = ""
    """The responsible officer, if this call asks the recipient to take over."""
    taken_by: str = ""
    """The person who has acknowledged the incident; empty while the recipient still can."""
    waiting: list[str] = []
    """The first few other unacknowledged incidents of the call, in the order to read them out."""


class TextAnswer(Message):
    """The outcome of an incoming SMS, and the reply to send, if any."""

    outcome: Literal["taken", "not_understood", "nothing_open", "not_on_call"]
    said: str = ""


class ClosedIncidents(Message):
    """The number of incidents that were closed together."""

    count: int
