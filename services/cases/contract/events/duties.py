"""Events about permit obligations."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.enums import Texts


class DutyAnswered(SentWithFiles):
    """A firm has fulfilled a permit obligation."""

    label: Texts
    next_due_at: datetime | None
    """Next deadline of a recurring obligation; None for a one-off obligation."""


class DutyReminded(CaseEvent):
    """Reminder that a permit obligation is due soon or overdue."""

    label: Texts
    late: bool
    due_at: datetime
