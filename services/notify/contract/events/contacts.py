"""Events for contact points and bounced e-mail addresses."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event
from services.notify.contract.types.contacts import ContactPurpose


class ContactPointChanged(Event):
    """A contact point was edited or removed in the portal."""

    aggregate_kind: ClassVar[str] = "contacts"
    aggregate_field: ClassVar[str] = "utility_id"

    utility_id: str
    purpose: ContactPurpose
    name: str
    phone: str
    email: str
    hours: str
    removed: bool = False


class AddressBounced(Event):
    """A mail server permanently rejected an address, so its owner must provide another."""

    aggregate_kind: ClassVar[str] = "delivery"
    aggregate_field: ClassVar[str] = "delivery_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"email"})

    delivery_id: str
    email: str
    at: datetime
