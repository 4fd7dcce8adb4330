"""Types for a utility's policy settings."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, version_of

FormAddress = Annotated[str, Field(pattern=r"^https://[^\s/?#]+(/\S*)?$", max_length=300)]
TypeCode = Annotated[str, Field(pattern=r"^[A-Z0-9-]{2,20}$")]
TransferPolicy = Literal["confirmed", "new_application"]
"""Policies for changing a case's firm: transfer with both firms' confirmation, or a new
application.
"""


class RulesView(Message):
    """A utility's policy settings."""

    utility: str
    opens_at: datetime | None = None
    """The go-live time, before which drafts can be created but not submitted."""
    transfer: TransferPolicy = "confirmed"
    duty_forms: dict[str, FormAddress] = {}
    """URL of the municipality's application form for each permit obligation, by obligation code."""
    not_offered: list[TypeCode] = []
    """Case types for which the utility accepts no new cases."""
    owner_confirms: list[TypeCode] = []
    """The case types whose applications the property owner is asked to confirm."""
    decide_alone: list[TypeCode] = []
    """Case types in which an approver may decide their own proposal."""
    version: str = Field(default_factory=version_of)
