"""Events about the property owner and repair orders."""

from __future__ import annotations

from datetime import date, datetime
from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.owners import OwnerNews, OwnerState, RepairOrder
from services.cases.contract.types.parties import PersonRef, ZoneView


class OwnerLinkIssued(CaseEvent):
    """The owner is due a link, to confirm the application or to read a letter."""

    unaudited: ClassVar[frozenset[str]] = frozenset(
        {"recipient", "sealed", "asks", "news", "due_on"}
    )
    recipient: str
    sealed: str
    expires_at: datetime
    asks: bool
    """Whether the owner is asked to confirm."""
    news: OwnerNews = "handling"
    due_on: date | None = None
    """The last day for the owner's answer, comments or repair."""


class OwnerAnswered(SentWithFiles):
    """The owner confirmed or objected, or the firm submitted their signature."""

    state: OwnerState


class RepairLetterOrdered(CaseEvent):
    """Staff sent an advance notice or, once `repair.ordered_at` is set, the order."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"repair", "description", "zone"})
    repair: RepairOrder
    description: str
    zone: ZoneView | None
    decided_by: PersonRef
    appeal_weeks: int | None
    appeal_body: Texts | None
