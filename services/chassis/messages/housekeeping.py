"""Health and parked-event requests that every service answers; each contract subclasses them."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages.access import PUBLIC, staff
from services.chassis.messages.wire import Command, Message, Nothing, Query


class CanaryReply(Message):
    """The reply to a canary request, proving that the service consumes and answers calls."""

    service: str


class CanaryRequest(Query[CanaryReply]):
    """Check end to end that a service consumes and answers RPC calls."""

    access = PUBLIC


class ParkedEvent(Message):
    """An event that failed every handling attempt and awaits an administrator's replay."""

    event_id: str
    type: str
    source: str
    aggregate: str
    attempts: int
    received_at: datetime
    parked_at: datetime
    problem: str


class ParkedEvents(Message):
    """The most recently parked events, newest first; at most 100."""

    items: list[ParkedEvent]


class ListParkedRequest(Query[ParkedEvents]):
    """List the parked events in this service's inbox."""

    access = staff("administrator")


class ReplayParkedRequest(Command[Nothing]):
    """Retry a parked event with a new series of attempts."""

    access = staff("administrator")

    event_id: str
