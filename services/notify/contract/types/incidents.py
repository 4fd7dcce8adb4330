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
"""`acknowledged`: somebody has taken it; `flushing`: until the samples are in order."""
IncidentStep = Literal["send_crew", "arrive", "shut_off", "start_repair", "turn_on", "flush"]
"""What is done about it, in the usual order."""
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
    """Where to ring whoever took it."""
    acknowledged_by_id: str | None = None
    """The person, where the portal knows who it was."""
    called_at: datetime | None = None
    calls: int = 0
    """How many calls have told of it, the latest at `called_at`."""
    hazards: list[Hazard] = []
    """What any of its reports says."""
    water_off: WaterState = "no"
    resolved_at: datetime | None = None
    resolved_by: str | None = None
    note: str | None = None
    """What was done, as the duty officer wrote when closing it."""
    cause: IncidentCause | None = None
    joined: list[JoinedReport] = []
    """Further reports of the same."""
    source: str = ""
    """The network it came from, by a name that tells nothing else; empty when that is not known."""
    same_source: int = 0
    """How many incidents from there are not resolved, this one included."""


class Incidents(Message):
    """The worst first."""

    items: list[IncidentRow]


class IncidentFacts(Message):
    """What the duty centre has found out, and whom it sent."""

    streets: Annotated[str, Field(max_length=1000), Lines] = ""
    """Who is without water, or has it brown."""
    crew: Annotated[str, Field(max_length=200), OneLine] = ""
    orgnr: str = ""
    """Of the firm that works there; empty when that is the utility itself."""
    firm: str = ""
    case_number: Annotated[str, Field(max_length=40), OneLine] = ""
    case_id: str = ""
    """Empty for a number that somebody wrote."""
    order_id: str = ""
    asked_firm: str = ""
    """The number of the firm that was asked to send in what it did."""


class Colleague(Message):
    """Somebody else of the duty centre."""

    person_id: str
    name: str
    phone: str


class IncidentPhoto(Taken):
    """A photo that was inspected; documents has it."""

    document_id: str


class LogEntry(Message):
    """Something that happened to an incident."""

    at: datetime
    kind: LogKind
    by: str = ""
    """Who did it; of a ring, who was rung."""
    phone: str = ""
    text: str = ""
    report: str = ""
    """Which of several joined reports it is about; empty for the one where all is done."""
    answered: bool | None = None
    """Of a ring; empty while nobody knows."""
    photo: IncidentPhoto | None = None
    """None for one that the duty centre has removed, too."""


class Log(Message):
    """Oldest first."""

    items: list[LogEntry]


class IncidentNotice(Message):
    """What the public was told of an incident last, or is to be told."""

    notice_id: str
    title: Texts
    is_published: bool
    holds: bool
    """Anybody reads it as true now."""
    may_end: bool
    """That the water is back can be told next."""


class IncidentView(IncidentRow):
    """An incident with all that is known of it."""

    version: str = ""
    """Of what people write anew: the report, how grave it is, and what has been found out."""
    report: EmergencyReport
    """As it was written, to be written anew."""
    lat: float | None = None
    lon: float | None = None
    reporter_role: ReporterRole = "other"
    facts: IncidentFacts = IncidentFacts()
    part_of: str | None = None
    """The incident it was joined to, where all is done."""
    asked: str = ""
    """A colleague who was asked to take over, and has not yet."""
    asked_id: str = ""
    asked_phone: str = ""
    colleagues: list[Colleague] = []
    """Who may be asked."""
    is_water_off: bool = False
    """The crew shut it off, and has not turned it on since."""
    steps: list[IncidentStep] = []
    """What may be done next, in the usual order."""
    next_step: IncidentStep | None = None
    """What usually comes now."""
    log: list[LogEntry] = []
    notices: list[IncidentNotice] = []


class Alarm(Message):
    """What a call about an incident tells."""

    report: EmergencyReport
    asked_by: str = ""
    """Who has it, and asks the phone that is called to take it over."""
    taken_by: str = ""
    """Who has it by now; empty while the phone that is called may take it."""


class TextAnswer(Message):
    """What came of what somebody texted, and what they are texted back, if anything."""

    outcome: Literal["taken", "not_understood", "nothing_open", "not_on_call"]
    said: str = ""


class ClosedIncidents(Message):
    """What was closed at once."""

    count: int
