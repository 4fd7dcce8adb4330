"""Types for freeze windows, the periods in which submissions are blocked."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.types.enums import FreezeState, Switch, Texts
from services.cases.contract.types.exemptions import ExemptionView
from services.chassis.messages import Message


class FreezeView(Message):
    """A freeze window (nedetid): a half-open interval in which submissions are blocked.

    Week numbers are for display only.
    """

    freeze_id: str
    utility: str
    starts_at: datetime
    ends_at: datetime
    blocks: list[Switch]
    reason: Texts
    state: FreezeState
    exemptions: list[ExemptionView] = []
    """The window's exemptions, for staff only; a firm sees its own exemptions on its cases."""
    version: str = ""
    """Version token covering the start, end, blocked actions and reason, to detect concurrent
    edits.
    """


class FreezeWindows(Message):
    """Freeze windows, soonest first."""

    items: list[FreezeView]
    opens_at: datetime | None = None
    """The utility's go-live time, if in the future; nothing can be submitted before it."""
    opening_unset: bool = False
    """Whether the utility has never chosen a go-live time. It then accepts cases."""
