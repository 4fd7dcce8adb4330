"""Requests with which staff start a case: an application on paper, or a repair order."""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import Field

from services.cases.contract.types.case import CaseView
from services.cases.contract.types.enums import StaffChannel
from services.cases.contract.types.objections import ObjectionIds
from services.cases.contract.types.owners import RepairKind
from services.chassis.messages import Command, Email, Lines, OneLine, staff
from services.chassis.norway import Day, Mobile, Property

Name = Annotated[str, Field(min_length=2, max_length=120), OneLine]
PostalAddress = Annotated[str, Field(min_length=2, max_length=200), OneLine]


class RegisterCase(Command[CaseView]):
    """Register an application that came outside the portal. Only the property must be answered."""

    access = staff("caseworker", "approver")

    name: Name
    postal_address: PostalAddress
    type: str = Field(max_length=20)
    channel: StaffChannel
    received_on: Day
    """The deadline and the fee count from this day, at most a year ago."""
    values: dict[str, Any]


class SendAdvanceNotice(Command[CaseView]):
    """Start a repair order with an advance notice to the owner (forvaltningsloven section 16)."""

    access = staff("caseworker", "approver", "zone_operator", "duty_officer")

    name: Name
    postal_address: PostalAddress
    property: Property
    kind: RepairKind
    description: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    respond_by: Day
    incident: Annotated[str, Field(pattern=r"^[A-Z0-9-]{0,20}$")] = ""
    mobile: Mobile | None = None
    email: Email | None = None


class IssueRepairOrder(Command[CaseView]):
    """Order the repair, or replace the order with one that has a new deadline."""

    access = staff("approver")

    case_id: str
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines]
    legal_basis: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    repair_by: Day
    sure: bool = False
    """Needed while the owner may still comment."""
    confirmed_objections: ObjectionIds = []
