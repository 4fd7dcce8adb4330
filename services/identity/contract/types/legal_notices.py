"""Types for the facts that a utility must publish about privacy and accessibility."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine, version_of
from services.chassis.messages.addresses import Email
from services.identity.contract.types.utilities import WebAddress

MAX_PROCESSORS = 20
Line = Annotated[str, Field(max_length=200), OneLine]
RequiredLine = Annotated[str, Field(min_length=2, max_length=200), OneLine]


class Processor(Message):
    """A supplier that processes personal data for the utility (GDPR article 28)."""

    name: RequiredLine
    purpose: RequiredLine
    country: Line = ""
    """Where the data is processed."""


class LegalNotices(Message):
    """What the privacy and accessibility pages name. An empty field is not shown."""

    accessibility_url: WebAddress = ""
    """The utility's accessibility declaration at uustatus.no."""
    controller: Line = ""
    """The legal entity that is the data controller, with its address."""
    officer_name: Line = ""
    """The name or title of the data protection officer (personvernombud)."""
    officer_email: Email | Literal[""] = ""
    processors: list[Processor] = Field(default=[], max_length=MAX_PROCESSORS)


class LegalNoticesView(LegalNotices):
    """A utility's current legal notices."""

    version: str = Field(default_factory=version_of)
