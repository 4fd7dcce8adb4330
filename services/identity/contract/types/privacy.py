"""Types for a user's personal data export."""

from __future__ import annotations

from datetime import datetime

from pydantic import ConfigDict

from services.chassis.messages import Message


class ExportedProfile(Message):
    """The user's profile in a personal data export."""

    person_id: str
    name: str
    email: str
    mobile: str | None
    language: str
    created_at: datetime
    seen_at: datetime | None
    mobile_changed_at: datetime | None
    has_password: bool


class ExportedPlace(Message):
    """A firm membership or staff position in a personal data export."""

    utility: str
    firm: str
    """The firm's name; empty for a staff position."""
    orgnr: str
    roles: list[str]
    locked_at: datetime | None


class ExportedSession(Message):
    """A session from the last month in a personal data export."""

    portal: str
    device: str
    opened_at: datetime
    seen_at: datetime
    ended_at: datetime | None


class ExportedInvitation(Message):
    """An invitation that the user sent or received, in a personal data export."""

    to: str
    roles: list[str]
    sent_at: datetime
    invited_by: str
    accepted_at: datetime | None


class ExportedCalendar(Message):
    """One of the user's calendar feed URLs in a personal data export."""

    utility: str
    zone: str
    made_at: datetime
    fetched_at: datetime | None


class ExportedEntry(Message):
    """An audit log entry about the user in a personal data export."""

    at: datetime
    tag: str
    by: str
    utility: str


class PersonExport(Message):
    """A user's personal data in the identity service, except password and key hashes."""

    model_config = ConfigDict(json_schema_serialization_defaults_required=True)

    made_at: datetime
    profile: ExportedProfile
    places: list[ExportedPlace]
    sessions: list[ExportedSession]
    invitations: list[ExportedInvitation]
    calendars: list[ExportedCalendar] = []
    second_factors: list[str]
    trail: list[ExportedEntry]
    """Audit log entries about the user, newest first, at most 1000."""
