"""The files in `LIFELINE_DIR` that coordinate the lifelines of several gateways."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Literal

from pydantic import AwareDatetime, BaseModel

STANDBY = "standby.json"
"""The name of the `Standby` file. The gateway rewrites it continually while it replicates."""
CONTACTS = "contacts.json"
"""The name of the `Contacts` file, which the lifeline writes."""
CONTACT_RETENTION = timedelta(minutes=2)
CLOCK_SKEW = timedelta(seconds=5)


class Contact(BaseModel, frozen=True):
    """A lifeline's call or SMS that the provider accepted."""

    kind: Literal["call", "sms"]
    phone: str
    reference: str
    at: AwareDatetime


class Contacts(BaseModel, frozen=True):
    """One lifeline's recent calls and SMS."""

    items: list[Contact]


class Standby(BaseModel, frozen=True):
    """A lifeline's place in the calling order, as its gateway last saw it."""

    at: AwareDatetime
    rank: int
    """The number of lifelines that get to call before this one."""
    peers: int
    """The number of other gateways that were reachable."""
    contacts: list[Contact]
    """The other lifelines' recent calls and SMS, which count towards the per-phone limits."""


def recent(contacts: Iterable[Contact], now: datetime) -> list[Contact]:
    """Drop old contacts, and those from a clock so far ahead that they would block a phone."""
    return [each for each in contacts if -CLOCK_SKEW <= now - each.at < CONTACT_RETENTION]
