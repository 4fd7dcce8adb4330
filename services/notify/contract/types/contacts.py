"""Contact point types."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine, ValidEmail, version_of
from services.chassis.norway import NoNationalId, ShownPhoneIfAny

ContactPurpose = Literal[
    "emergency", "portal_help", "case_help", "firm_registration", "invoice", "project"
]
"""The purposes of contact points, in display order. Zones have their own contacts."""


class ContactPoint(Message):
    """A utility's public contact details for one purpose."""

    purpose: ContactPurpose
    name: str
    phone: str = ""
    email: str = ""
    hours: str = ""
    changed_at: datetime | None = None
    """When the contact point was last edited in the portal; None if it comes from configuration."""
    version: str = Field(default_factory=version_of)


class NewContactPoint(Message):
    """The editable fields of a contact point."""

    purpose: ContactPurpose
    name: Annotated[str, Field(min_length=2, max_length=120), NoNationalId, OneLine]
    phone: ShownPhoneIfAny = ""
    email: Annotated[
        str,
        Field(pattern=r"^$|^[^@\s]{1,64}@[^@\s]+\.[^@\s]{2,}$", max_length=254),
        ValidEmail,
        OneLine,
    ] = ""
    hours: Annotated[str, Field(max_length=100), NoNationalId, OneLine] = ""


class ContactPoints(Message):
    """A utility's contact points, in display order."""

    items: list[ContactPoint]
