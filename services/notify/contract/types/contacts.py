"""Whom one turns to."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine, ValidEmail, version_of
from services.chassis.norway import NoNationalId, ShownPhoneIfAny

ContactPurpose = Literal[
    "emergency", "portal_help", "case_help", "firm_registration", "invoice", "project"
]
"""What one turns to a contact point for, in the order they are shown. Zones have their own."""


class ContactPoint(Message):
    """A contact point by purpose; configuration, never a hard-coded person."""

    purpose: ContactPurpose
    name: str
    phone: str = ""
    email: str = ""
    hours: str = ""
    changed_at: datetime | None = None
    """When somebody set it in the portal; empty while it is as it was configured."""
    version: str = Field(default_factory=version_of)


class NewContactPoint(Message):
    """What a contact point is to say."""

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
    """In the order they are shown."""

    items: list[ContactPoint]
