"""Events about routing cases to zones."""

from __future__ import annotations

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.parties import ZoneView


class CaseRouted(CaseEvent):
    """The case was routed to another zone; `zone` is None if it awaits manual routing."""

    zone: ZoneView | None
