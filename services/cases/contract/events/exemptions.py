"""Events about exemptions from intake freezes, and warnings to firms about upcoming freezes."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.parties import CaseLink, FirmRef
from services.chassis.messages import Event


class ExemptionGranted(Event):
    """A firm, or one of its cases, was exempted from a freeze window."""

    aggregate_kind: ClassVar[str] = "exemption"
    aggregate_field: ClassVar[str] = "exemption_id"

    exemption_id: str
    freeze_id: str
    firm_id: str
    firm: FirmRef
    case: CaseLink | None
    reason: str
    ends_at: datetime


class ExemptionRevoked(Event):
    """An exemption was revoked, so the freeze window applies again."""

    aggregate_kind: ClassVar[str] = "exemption"
    aggregate_field: ClassVar[str] = "exemption_id"

    exemption_id: str
    freeze_id: str
    firm_id: str


class FreezeComesUp(CaseEvent):
    """A freeze window will soon block answers to deficiency letters, and the firm has an unanswered
    letter.
    """

    freeze_id: str
    starts_at: datetime
    ends_at: datetime
    letter: int
    due_at: datetime
