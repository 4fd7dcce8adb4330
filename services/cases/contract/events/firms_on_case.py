"""Events about the firms that take part in a case."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.parties import FirmRef, PartyRight, PartyRole, PersonRef


class PartyInvited(CaseEvent):
    """The applicant invited another firm to the case."""

    party_id: str
    party: FirmRef
    role: PartyRole
    right: PartyRight


class PartyAnswered(CaseEvent):
    """The invited firm accepted or declined the invitation to the case."""

    party: FirmRef
    role: PartyRole
    accepted: bool


class PartyEnded(CaseEvent):
    """A firm is no longer a party to the case, or its invitation was withdrawn."""

    party: FirmRef
    role: PartyRole


class PartyCorrected(CaseEvent):
    """Staff corrected a firm's role or access right on the case."""

    party: FirmRef
    role: PartyRole
    right: PartyRight


class ContactChanged(CaseEvent):
    """The applicant's contact person for the case changed."""


class OwnReferenceChanged(CaseEvent):
    """The applicant changed its own reference for the case."""


class FirmChangedOnCase(CaseEvent):
    """The case was transferred to another firm; `firm` is the new owner."""

    former: FirmRef
    former_contact: PersonRef | None = None
    """The previous firm's contact person."""
    reason: str
    open_orders: list[str] = []
    """The numbers of the orders that went with the case."""
    former_pays_orders: bool = False
    due_at: datetime | None = None
    """The deadline of an unanswered deficiency letter."""
    water_off: bool = False


class NewApplicationNeeded(CaseEvent):
    """Another firm takes over the work and must apply again; this case is not transferred."""

    taken_by: FirmRef
    new_case_id: str
    reason: str
