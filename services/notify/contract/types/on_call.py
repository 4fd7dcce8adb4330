"""On-call types."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import Phone

VOUCHED = "vouched"
"""The name of the lifeline's heartbeat file, touched while no report is waiting for its call."""
DutyLine = Literal["first", "second", "leader"]
"""The on-call tiers: first responder, backup (bakvakt) and duty leader (vaktleder)."""


RING_SECONDS = 20
"""How long an incoming call to the duty centre rings each phone before the next is tried.

Shorter than the usual voicemail delay.
"""
MOST_AT_ONCE = 10
"""The maximum number of phones that the provider dials simultaneously."""


class OnCall(Message):
    """The fallback phones, called in order if no one on the roster acknowledges.

    These are personal mobile numbers, never the public duty number.
    """

    phones: list[Phone] = Field(min_length=1, max_length=10)


class PersonOnCall(Message):
    """A person on the roster, with their phone number."""

    person_id: str
    name: str
    phone: str | None
    """The mobile number; None if the person has none, is no longer a duty officer, or has left."""


class Watch(Message):
    """A shift on one on-call tier. `person` is None for a gap."""

    line: DutyLine
    starts_at: datetime
    ends_at: datetime | None
    """The end of the shift; None if no change is planned within the period examined."""
    person: PersonOnCall | None


class Watches(Message):
    """On-call shifts in chronological order."""

    items: list[Watch]


class BlockedPhone(Message):
    """A phone on the roster, or a fallback phone, that has blocked the portal's SMS."""

    phone: str
    name: str
    """The owner's name; empty if the number is not a staff member's."""
    since: datetime


class OnCallNow(Message):
    """The current and next shift of each on-call tier; empty if there is no roster."""

    now: list[Watch]
    next: list[Watch]
    blocked: list[BlockedPhone] = []
